package io.quorate.benchmarks.cli;

import io.quorate.detector.ElectionSettings.Kind;
import io.quorate.internal.text.TypoSuggestion;
import io.quorate.results.election.LeaderChecks;
import io.quorate.results.network.Network;
import io.quorate.server.cli.BadInputException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The settings of a sweep: every combination of the values that were typed. */
final class SweepGrid {
    private static final String INTERVAL = "checkIntervalMs";
    private static final String TIMEOUT = "checkTimeoutMs";
    private static final String RETRIES = "checkRetries";
    /** The keys, by what may be typed for them. */
    private static final Map<String, String> KEYS = Map.of("heartbeat", "heartbeatMs", "timeout",
            "electionTimeoutMinMs", "heartbeatMs", "heartbeatMs", "electionTimeoutMinMs",
            "electionTimeoutMinMs", "electionTimeoutMaxMs", "electionTimeoutMaxMs", "nodes",
            "nodes", "rate", "rate", INTERVAL, INTERVAL, TIMEOUT, TIMEOUT, RETRIES, RETRIES);
    private static final int NAME_MAX = 250;             // a file's name, less the mode before it

    private final Map<String, List<String>> values = new TreeMap<>();
    private final List<String> notes = new ArrayList<>();
    private final Network network;
    private final Kind election;

    /** A grid without a network. */
    SweepGrid(final List<String> words) {
        this(words, Network.NONE, Kind.RANKED);
    }

    /** Of words such as {@code heartbeat=5,10}, all on one network. */
    SweepGrid(final List<String> words, final Network network, final Kind election) {
        this.network = network;
        this.election = election;
        words.forEach(this::add);
        values.putIfAbsent("nodes", List.of("3"));
        values.putIfAbsent("rate", List.of("0", "1000"));
        values.putIfAbsent("heartbeatMs", List.of("10"));
        values.putIfAbsent("electionTimeoutMinMs", List.of(Integer.toString(50 + allowanceMs())));
        selectChecks();
        values.get("nodes").forEach(nodes ->
                network.unusedPlaces(Integer.parseInt(nodes)).ifPresent(notes::add));
    }

    /** What a default timeout grows by on the network. */
    private int allowanceMs() {
        return network.allowanceMs(Math.min(SweepPoint.VIRTUAL_NODES_MAX,
                values.get("nodes").stream().mapToInt(Integer::parseInt).max().orElse(0)));
    }

    private void add(final String word) {
        final String[] parts = word.split("=", 2);
        final String key = KEYS.get(parts[0]);
        if (parts[0].equals(Network.KEY) || parts[0].equals(Network.ROUND_TRIP)) {
            throw new BadInputException(parts[0] + " is not a key of a grid, because all cells"
                    + " share one network; use --network NAME or --round-trip MS");
        }
        if (parts[0].equals("election")) {
            throw new BadInputException("election is not a key of a grid; run it once with"
                    + " --election ranked and once with --election random");
        }
        if (key == null) {
            throw new BadInputException("there is no key " + parts[0] + " to sweep; did you mean "
                    + TypoSuggestion.to(parts[0], KEYS.keySet()) + "?");
        }
        final String least = key.equals("rate") || key.equals(INTERVAL) ? "0" : "1";
        final String[] of = (parts.length < 2 ? "" : parts[1]).replace("ms", "").split(",", -1);
        if (!Stream.of(of).allMatch(value -> value.matches(least + "|[1-9]\\d{0,5}"))) {
            throw new BadInputException(word + " needs whole numbers from " + least + " to 999999,"
                    + " such as " + parts[0] + "=5,10,25");
        }
        final List<String> all = Stream.concat(values.getOrDefault(key, List.of()).stream(),
                Stream.of(of)).distinct().toList();
        if (values.put(key, all) != null) {
            notes.add(key + " is given more than once, so it has the values "
                    + String.join(",", all));
        }
    }

    /** Any key of the checks selects them; the others then have the benchmarks' defaults. */
    private void selectChecks() {
        if (List.of("0").equals(values.get(INTERVAL))) {
            Stream.of(TIMEOUT, RETRIES).filter(values::containsKey)
                    .forEach(key -> notes.add(key + " has no effect with " + INTERVAL + "=0"));
        } else if (Stream.of(INTERVAL, TIMEOUT, RETRIES).anyMatch(values::containsKey)) {
            values.putIfAbsent(INTERVAL, List.of("10"));
            values.putIfAbsent(TIMEOUT, List.of(Integer.toString(30 + allowanceMs())));
            values.putIfAbsent(RETRIES, List.of("3"));
            notes.add("cells with a check interval run with detector=leader-check; their election"
                    + " timeout still decides when a leader steps down");
        }
    }

    /** Returns a sentence for each key that does more, or less, than it says. */
    List<String> notes() {
        return List.copyOf(notes);
    }

    /** Whether a word has the form of a key with its values, such as {@code heartbeat=5,10}. */
    static boolean isAxis(final String word) {
        return word.matches("[A-Za-z]+=.*");
    }

    /** All combinations, including those that cannot be run. */
    List<SweepPoint> points() {
        return BenchmarkCatalogue.combinations(values).stream().map(this::point).distinct()
                .toList();
    }

    /** The longest timeout is twice the shortest unless it was typed. */
    private SweepPoint point(final Map<String, String> combination) {
        final Map<String, Integer> of = new TreeMap<>();
        combination.forEach((key, value) -> of.put(key, Integer.valueOf(value)));
        final int min = of.get("electionTimeoutMinMs");
        return new SweepPoint(of.get("nodes"), of.get("heartbeatMs"), min,
                of.getOrDefault("electionTimeoutMaxMs", 2 * min), of.get("rate"),
                of.getOrDefault(INTERVAL, 0) == 0 ? LeaderChecks.NONE
                        : new LeaderChecks(of.get(INTERVAL), of.get(TIMEOUT), of.get(RETRIES)),
                network, election);
    }

    /** The name of the sweep's folder; the same grid on the same network gets the same name. */
    String name() {
        final StringBuilder name = new StringBuilder(network.isNone() ? ""
                : "network-" + Integer.toHexString(network.toString().hashCode()));
        values.forEach((key, of) -> name.append(name.isEmpty() ? "" : "_").append(key).append('-')
                .append(String.join("-", of)));
        final String whole = name + (election == Kind.RANKED ? "" : "_" + election.label());
        final String hash = "_" + Integer.toHexString(whole.hashCode());
        return whole.length() <= NAME_MAX ? whole
                : whole.substring(0, NAME_MAX - hash.length()) + hash;
    }
}
