package io.quorate.benchmarks.cli;

import io.quorate.results.ElectionModel;
import io.quorate.results.LeaderChecks;
import io.quorate.results.PauseTolerance;
import io.quorate.server.BadInputException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The settings of a sweep: every combination of the values that were typed. */
final class SweepGrid {
    /** The keys, by what may be typed for them. */
    private static final Map<String, String> KEYS = Map.of("heartbeat", "heartbeatMs", "timeout",
            "electionTimeoutMinMs", "heartbeatMs", "heartbeatMs", "electionTimeoutMinMs",
            "electionTimeoutMinMs", "electionTimeoutMaxMs", "electionTimeoutMaxMs", "nodes",
            "nodes", "rate", "rate");

    /**
     * One combination; the longest timeout is twice the shortest unless it was typed.
     *
     * @param rate commands a second; 0 for an idle cluster
     */
    record Point(int nodes, int heartbeatMs, int timeoutMinMs, int timeoutMaxMs, int rate) {
        /** Returns this point of the grid as benchmark parameters. */
        Map<String, List<String>> params() {
            final Map<String, List<String>> params = new TreeMap<>(Map.of(
                    "nodes", List.of("" + nodes),
                    "heartbeatMs", List.of("" + heartbeatMs),
                    "electionTimeoutMinMs", List.of("" + timeoutMinMs),
                    "electionTimeoutMaxMs", List.of("" + timeoutMaxMs)));
            if (rate > 0) {
                params.put("rate", List.of("" + rate));
            }
            return params;
        }

        /** Returns the thesis' model of elections for this point's settings. */
        ElectionModel model() {
            final Map<String, String> params = new TreeMap<>();
            params().forEach((name, values) -> params.put(name, values.get(0)));
            return ElectionModel.of(params).orElseThrow();
        }

        /** Returns which pauses depose a leader with these settings. */
        PauseTolerance tolerance() {
            return new PauseTolerance(nodes, heartbeatMs, timeoutMinMs, LeaderChecks.NONE);
        }

        @Override
        public String toString() {
            return nodes + " nodes, heartbeat " + heartbeatMs + " ms, timeout " + timeoutMinMs
                    + ".." + timeoutMaxMs + " ms, " + (rate == 0 ? "idle" : rate + " commands/s");
        }

        /** Returns why this point cannot be run; empty if it can. */
        String obstacle() {
            if (timeoutMinMs <= heartbeatMs) {
                return "the timeout must be above the heartbeat";
            }
            return timeoutMaxMs < timeoutMinMs ? "the longest timeout is below the shortest" : "";
        }
    }

    private final SortedMap<String, List<String>> values = new TreeMap<>();

    /** Of words such as {@code heartbeat=5,10}. */
    SweepGrid(final List<String> words) {
        for (final String word : words) {
            final int at = word.indexOf('=');
            final String typed = at < 0 ? word : word.substring(0, at);
            if (!KEYS.containsKey(typed)) {
                throw new BadInputException("there is no key " + typed + " to sweep; did you mean "
                        + TypoSuggestion.to(typed, KEYS.keySet()) + "?");
            }
            final List<String> of = at < 0 ? List.of() : List.of(
                    word.substring(at + 1).replace("ms", "").split(",", -1));
            if (of.isEmpty() || !of.stream().allMatch(value -> value.matches("[1-9]\\d{0,5}")
                    || typed.equals("rate") && value.equals("0"))) {
                throw new BadInputException(word + " needs whole numbers from 1, such as " + typed
                        + "=5,10,25");
            }
            values.put(KEYS.get(typed), of);
        }
        values.putIfAbsent("nodes", List.of("3"));
        values.putIfAbsent("rate", List.of("0", "1000"));
        values.putIfAbsent("heartbeatMs", List.of("10"));
        values.putIfAbsent("electionTimeoutMinMs", List.of("50"));
    }

    /** Whether a word has the form of a key with its values, such as {@code heartbeat=5,10}. */
    static boolean isAxis(final String word) {
        return word.matches("[A-Za-z]+=.*");
    }

    /** All combinations, including those that cannot be run. */
    List<Point> points() {
        final List<Point> points = new ArrayList<>();
        for (final Map<String, String> each : BenchmarkCatalogue.combinations(values)) {
            final int min = Integer.parseInt(each.get("electionTimeoutMinMs"));
            points.add(new Point(Integer.parseInt(each.get("nodes")),
                    Integer.parseInt(each.get("heartbeatMs")), min, Integer.parseInt(
                            each.getOrDefault("electionTimeoutMaxMs", "" + 2 * min)),
                    Integer.parseInt(each.get("rate"))));
        }
        return points;
    }

    /** The name of the sweep's folder; the same grid always gets the same name. */
    String name() {
        final StringBuilder name = new StringBuilder();
        values.forEach((key, of) -> name.append(name.isEmpty() ? "" : "_").append(key).append('-')
                .append(String.join("-", of)));
        return name.toString();
    }
}
