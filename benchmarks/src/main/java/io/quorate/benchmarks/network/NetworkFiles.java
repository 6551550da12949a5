package io.quorate.benchmarks.network;

import io.quorate.benchmarks.input.TomlFiles;
import io.quorate.benchmarks.input.TomlTable;
import io.quorate.internal.text.TypoSuggestion;
import io.quorate.node.ConfigException;
import io.quorate.results.network.Link;
import io.quorate.results.network.Network;
import io.quorate.server.cli.BadInputException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a {@link Network} from a preset or a TOML file; examples/network.toml has the format. */
public final class NetworkFiles {
    /** The networks in this jar. */
    public static final List<String> PRESETS = List.of("one-rack", "three-zones", "three-regions");

    private static final String ROUND_TRIP = "round-trip";
    private static final String SITES = "sites";
    private static final Pattern TIME = Pattern.compile("(\\d{1,7}(?:\\.\\d{1,6})?) ?(us|ms|s)");
    private static final Pattern PERCENT = Pattern.compile("(\\d{1,3}(?:\\.\\d{1,9})?) ?%");
    private static final Map<String, Integer> DIGITS_TO_NANOS = Map.of("us", 3, "ms", 6, "s", 9);
    /** With more, a real transport backs off, and the model of its repairs does not hold. */
    private static final int LOSS_PERCENT_MAX = 20;

    private final TomlTable top;
    private final List<String> sites;

    private NetworkFiles(final TomlTable top) {
        this.top = top;
        sites = top.texts(SITES);
    }

    /**
     * Returns the network that a benchmark's parameters give it.
     *
     * @throws IllegalArgumentException if a parameter or its file is invalid
     */
    public static Network of(final Map<String, String> params) {
        try {
            return find(params.getOrDefault(Network.KEY, Network.NONE.name()))
                    .withRoundTrip(params.getOrDefault(Network.ROUND_TRIP, "0"));
        } catch (final BadInputException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /**
     * Finds a network by the name of a preset or a file, or by the form in which runs record it.
     *
     * @throws BadInputException if there is none, or it is invalid
     */
    public static Network find(final String word) {
        if (PRESETS.contains(word)) {
            return parse(word, "the network " + word, TomlFiles.shipped("networks/" + word));
        }
        if (TomlFiles.isToml(word)) {
            final Path file = Path.of(word);
            final String label = TomlFiles.label(file);
            return parse(label.isEmpty() ? Network.KEY : label, word, text(file));
        }
        return Network.parse(word).orElseThrow(() -> new BadInputException("there is no network "
                + word + "; did you mean " + TypoSuggestion.to(word, PRESETS) + "? Use "
                + String.join(", ", PRESETS) + ", none, or a file whose name ends in .toml"));
    }

    private static String text(final Path file) {
        try {
            return TomlFiles.read(file);
        } catch (final ConfigException e) {
            throw new BadInputException("cannot read the network " + file + ": " + e.getMessage(),
                    e);
        }
    }

    private static Network parse(final String name, final String where, final String text) {
        return new NetworkFiles(TomlTable.parse("a network", where, text)).network(name);
    }

    private Network network(final String name) {
        final List<String> listed = top.texts("members");
        final String client = top.text("client").orElse("");
        final TomlTable ofBetween = top.table("between");
        final TomlTable ofWithin = top.table("within");
        final List<TomlTable> ofPairs = top.tables("pair");
        top.requireNoMore();

        final List<String> members = listed.isEmpty() ? sites : listed;
        checkPlaces(members, client);
        if (sites.size() == 1 && !ofBetween.node().isMissingNode()) {
            throw ofBetween.wrongAt("", "[between] has no effect, because there is only one site;"
                    + " write [within] for the link inside it, or add sites");
        }
        final Link between = link(ofBetween, Link.DIRECT);
        final Map<String, Link> pairs = new TreeMap<>();
        for (final TomlTable table : ofPairs) {
            if (pairs.put(pair(table), link(table, between)) != null) {
                throw table.wrong(SITES, "names the same two sites as an earlier [[pair]]; remove"
                        + " one");
            }
        }
        if (ofBetween.text(ROUND_TRIP).isEmpty()) {
            requireAllPairs(ofPairs, pairs);
        }
        return new Network(name, members, client, between, link(ofWithin, Link.DIRECT), pairs);
    }

    private void checkPlaces(final List<String> members, final String client) {
        if (sites.isEmpty() || new HashSet<>(sites).size() < sites.size()
                || !sites.stream().allMatch(site -> site.matches(Network.SITE))) {
            throw top.wrong(SITES, "must list distinct names made of letters, digits and dashes,"
                    + " such as sites = [\"west\", \"east\"]");
        }
        members.forEach(site -> requireSite(top, "members", site));
        if (!client.isEmpty()) {
            requireSite(top, "client", client);
        }
        for (final String site : sites) {
            if (!members.contains(site) && !client.equals(site)) {
                throw top.wrong(SITES, "includes " + site + ", which has neither a member nor the"
                        + " client; add it to members, or remove it");
            }
        }
    }

    private void requireSite(final TomlTable table, final String key, final String site) {
        if (!sites.contains(site)) {
            throw table.wrong(key, "names \"" + site + "\", which is not listed in sites; did you"
                    + " mean " + TypoSuggestion.to(site, sites) + "?");
        }
    }

    private String pair(final TomlTable table) {
        final List<String> two = table.texts(SITES);
        if (two.size() != 2 || two.get(0).equals(two.get(1))) {
            throw table.wrong(SITES, "must name two different sites; [within] is for one site");
        }
        two.forEach(site -> requireSite(table, SITES, site));
        return Network.pair(two.get(0), two.get(1));
    }

    private void requireAllPairs(final List<TomlTable> tables, final Map<String, Link> pairs) {
        for (final TomlTable table : tables) {
            if (table.text(ROUND_TRIP).isEmpty()) {
                throw table.wrong(ROUND_TRIP, "is missing; give it here or in [between]");
            }
        }
        for (final String a : sites) {
            for (final String b : sites.subList(sites.indexOf(a) + 1, sites.size())) {
                if (!pairs.containsKey(Network.pair(a, b))) {
                    throw top.wrong(SITES, a + " and " + b + " have no " + ROUND_TRIP
                            + "; give one in [between], or in a [[pair]] of the two");
                }
            }
        }
    }

    private static Link link(final TomlTable table, final Link usual) {
        final Link link = new Link(
                table.word(ROUND_TRIP, NetworkFiles::nanos).orElse(usual.roundTripNs()),
                table.word("jitter", NetworkFiles::nanos).orElse(usual.jitterNs()),
                table.word("loss", NetworkFiles::share).orElse(usual.loss()));
        table.requireNoMore();
        return link;
    }

    private static long nanos(final String text) {
        final Matcher time = TIME.matcher(text.equals("0") ? "0ms" : text);
        final long ns = !time.matches() ? -1 : new BigDecimal(time.group(1))
                .movePointRight(DIGITS_TO_NANOS.get(time.group(2))).longValue();
        if (ns < 0 || ns > TimeUnit.MILLISECONDS.toNanos(Network.MILLIS_MAX)) {
            throw new IllegalArgumentException("must be a time of up to 1s in us, ms or s, such as"
                    + " \"70ms\" or \"0.5ms\"");
        }
        return ns;
    }

    private static double share(final String text) {
        final Matcher percent = PERCENT.matcher(text.equals("0") ? "0%" : text);
        if (!percent.matches() || Double.parseDouble(percent.group(1)) > LOSS_PERCENT_MAX) {
            throw new IllegalArgumentException("must be a percentage of up to " + LOSS_PERCENT_MAX
                    + "%, such as \"0.1%\"");
        }
        return new BigDecimal(percent.group(1)).movePointLeft(2).doubleValue();
    }
}
