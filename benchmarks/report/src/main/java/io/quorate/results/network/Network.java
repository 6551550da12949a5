package io.quorate.results.network;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Where the members and the client of a measurement are, and the links between those sites.
 *
 * <p>A run records the whole network as the value of one parameter, see {@link #toString}. So
 * forks, reports and comparisons never read the file that it came from.
 *
 * @param name    of its preset or file
 * @param members the site of each member from id 1 on, repeated for further members; empty if each
 *                member has a site of its own
 * @param client  the client's site; empty if nothing is added between the client and any member
 * @param between the link between two sites that {@code pairs} does not name
 * @param within  the link inside a site
 * @param pairs   links by {@link #pair}
 */
public record Network(String name, List<String> members, String client, Link between, Link within,
        Map<String, Link> pairs) {
    /** The parameter that names a network. */
    public static final String KEY = "network";
    /** The parameter that sets the round trip between all sites, such as 70ms. */
    public static final String ROUND_TRIP = "round-trip";
    /** Stands for the client where a member's id is asked for. */
    public static final int CLIENT = 0;
    /** The longest round trip, and the most jitter, in milliseconds. */
    public static final int MILLIS_MAX = 1000;
    /** What the name of a site looks like. */
    public static final String SITE = "[A-Za-z0-9_-]+";
    /** The machine as it is. */
    public static final Network NONE =
            new Network("none", List.of(), "", Link.DIRECT, Link.DIRECT, Map.of());

    private static final String LINK = "\\d+(?:\\.\\d+)?/\\d+(?:\\.\\d+)?/\\d\\d?(?:\\.\\d+)?";
    private static final Pattern RECORDED = Pattern.compile("([\\w.-]+):(" + SITE + "(?:\\+" + SITE
            + ")*)(?:@(" + SITE + "))?:(" + LINK + "):(" + LINK + ")((?::" + SITE + "~" + SITE + "~"
            + LINK + ")*)");

    /** Keeps copies. */
    public Network {
        members = List.copyOf(members);
        pairs = Collections.unmodifiableMap(new TreeMap<>(pairs));
    }

    /** Returns the key of two sites in {@link #pairs}, which does not depend on their order. */
    public static String pair(final String a, final String b) {
        return a.compareTo(b) < 0 ? a + "~" + b : b + "~" + a;
    }

    /** Returns the network of a recorded benchmark; empty if its parameter holds only a name. */
    public static Optional<Network> of(final Map<String, String> params) {
        return parse(params.getOrDefault(KEY, NONE.name)).map(network ->
                network.withRoundTrip(params.getOrDefault(ROUND_TRIP, "0")));
    }

    /** Returns whether the parameters of a benchmark ask for any network. */
    public static boolean isAskedFor(final Map<String, String> params) {
        return !params.getOrDefault(KEY, NONE.name).equals(NONE.name)
                || !params.getOrDefault(ROUND_TRIP, "0").equals("0");
    }

    /** Parses the form of {@link #toString}; empty if the text has another form. */
    public static Optional<Network> parse(final String text) {
        final Matcher parts = RECORDED.matcher(text);
        if (!parts.matches()) {
            return Optional.of(NONE).filter(none -> text.equals(none.name));
        }
        final Map<String, Link> pairs = new TreeMap<>();
        Pattern.compile(":").splitAsStream(parts.group(6)).filter(each -> !each.isEmpty())
                .map(each -> each.split("~", -1))
                .forEach(words -> pairs.put(pair(words[0], words[1]), Link.parse(words[2])));
        return Optional.of(new Network(parts.group(1), List.of(parts.group(2).split("\\+", -1)),
                parts.group(3) == null ? "" : parts.group(3), Link.parse(parts.group(4)),
                Link.parse(parts.group(5)), pairs));
    }

    /**
     * Returns a copy with that round trip between all sites, and the same jitter and loss. With 0
     * it returns this network.
     *
     * @throws IllegalArgumentException if it is out of range, or there is only one site
     */
    public Network withRoundTrip(final String duration) {
        if (!duration.matches("0|\\d{1,3}ms|1000ms|1s")) {
            throw new IllegalArgumentException(ROUND_TRIP + " must be whole milliseconds from 0 to"
                    + " 1s, such as 70ms, not '" + duration
                    + "'; for fractions, use a network file");
        }
        final int millis =
                duration.equals("1s") ? MILLIS_MAX : Integer.parseInt(duration.replace("ms", ""));
        if (millis == 0) {
            return this;
        }
        if (members.stream().distinct().count() == 1
                && (client.isEmpty() || members.contains(client))) {
            throw new IllegalArgumentException("a round trip applies between sites, but the"
                    + " network " + name + " has only one site; set round-trip in its [within]"
                    + " table");
        }
        final UnaryOperator<Link> changed = link ->
                new Link(TimeUnit.MILLISECONDS.toNanos(millis), link.jitterNs(), link.loss());
        final Map<String, Link> others = new TreeMap<>(pairs);
        others.replaceAll((pair, link) -> changed.apply(link));
        return new Network(name, members, client, changed.apply(between), within, others);
    }

    /** Returns whether this is {@link #NONE}. */
    public boolean isNone() {
        return equals(NONE);
    }

    /** Returns the link between two members, or between a member and the {@link #CLIENT}. */
    public Link link(final int from, final int to) {
        if (from == to || client.isEmpty() && (from == CLIENT || to == CLIENT)) {
            return Link.DIRECT;
        }
        if (members.isEmpty()) {
            return between;
        }
        return site(from).equals(site(to)) ? within
                : pairs.getOrDefault(pair(site(from), site(to)), between);
    }

    private String site(final int id) {
        return id == CLIENT ? client : members.get(Math.floorMod(id - 1, members.size()));
    }

    /** Returns the link of each pair of the members with the ids 1 to {@code nodes}. */
    public List<Link> links(final int nodes) {
        return IntStream.rangeClosed(1, nodes).boxed()
                .flatMap(a -> IntStream.range(1, a).mapToObj(b -> link(a, b))).toList();
    }

    /** Returns the longest round trip among that many members, with jitter and without a loss. */
    public long longestRoundTripNs(final int nodes) {
        return links(nodes).stream().mapToLong(Link::longestRoundTripNs).max().orElse(0);
    }

    /** Returns {@link #longestRoundTripNs} in milliseconds. */
    public double longestRoundTripMs(final int nodes) {
        return longestRoundTripNs(nodes) / 1e6;
    }

    /** Names the longest round trip, for a sentence that says what a timeout must exceed. */
    public String describeRoundTrip(final int nodes) {
        final String millis = Link.millis(longestRoundTripNs(nodes));
        return members.isEmpty() ? ROUND_TRIP + "=" + millis + "ms"
                : "the " + millis + " ms that a round trip can take on " + name;
    }

    /** Returns a sentence if this network places more members than a cluster has. */
    public Optional<String> unusedPlaces(final int nodes) {
        return members.size() <= nodes ? Optional.empty()
                : Optional.of("the network " + name + " lists sites for " + members.size()
                        + " members, but this cluster uses only the first " + nodes);
    }

    /** Returns the parameters that give a benchmark this network; none for {@link #NONE}. */
    public Map<String, String> params() {
        return isNone() ? Map.of()
                : members.isEmpty() ? Map.of(ROUND_TRIP, Link.millis(between.roundTripNs()) + "ms")
                : Map.of(KEY, toString());
    }

    /** Describes this network in words, without a full stop. */
    public String describe() {
        if (members.isEmpty()) {
            return between.describe() + " between all members";
        }
        final List<String> parts = new ArrayList<>();
        parts.add("members in " + String.join(", ", members)
                + (client.isEmpty() ? "" : " and the client in " + client));
        pairs.forEach((pair, link) ->
                parts.add("between " + pair.replace("~", " and ") + " " + link.describe()));
        if (!between.equals(Link.DIRECT)) {
            parts.add("between " + (pairs.isEmpty() ? "" : "other ") + "sites "
                    + between.describe());
        }
        if (!within.equals(Link.DIRECT)) {
            parts.add("within a site " + within.describe());
        }
        return name + ", with " + String.join("; ", parts);
    }

    /**
     * Formats everything as one word that fits into JMH's parameters and a run's files:
     * {@code NAME:MEMBERS@CLIENT:BETWEEN:WITHIN}, and {@code :SITE~SITE~LINK} for each pair. A
     * network without sites has no such form, see {@link #params}.
     */
    @Override
    public String toString() {
        if (members.isEmpty()) {
            return isNone() ? name : describeRoundTrip(2);
        }
        return name + ":" + String.join("+", members) + (client.isEmpty() ? "" : "@" + client)
                + ":" + between + ":" + within + pairs.entrySet().stream()
                        .map(pair -> ":" + pair.getKey() + "~" + pair.getValue())
                        .collect(Collectors.joining());
    }
}
