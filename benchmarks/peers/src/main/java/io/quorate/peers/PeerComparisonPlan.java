package io.quorate.peers;

import io.quorate.benchmarks.cli.BenchmarkCase;
import io.quorate.peers.adapter.ElectionTiming;
import io.quorate.port.Durability;
import io.quorate.results.Links;
import io.quorate.results.run.Parameters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What {@code quorate peers} measures. Each fork starts a cluster of its own and measures one load
 * on it, and the systems follow each other at each load.
 *
 * @param kinds    the systems, in the order of the table
 * @param links    of the systems that have a process for each node
 * @param payloads bytes of a command
 * @param windows  commands outstanding in the closed loops
 * @param rates    commands a second of the open loops; may be none
 * @param seconds  for which a fork measures its load
 * @param trials   failovers in a fork; 0 for none
 * @param forks    of each system and load
 */
record PeerComparisonPlan(List<PeerKind> kinds, Durability durability, Links links,
        List<Integer> payloads, List<Integer> windows, List<Integer> rates, double seconds,
        int trials, int forks) {
    private static final double WARM_UP_SHARE = 0.75;
    /** About how long a cluster's compilers take to rest, on two cores. */
    private static final double REST_SECONDS = 18;
    /** The same for four processes, whose compilers get only the time that a full load leaves. */
    private static final double LOADED_REST_SECONDS = 35;

    /** Returns the systems that can be measured on this machine with the plan's durability. */
    List<PeerKind> able() {
        return kinds.stream().filter(kind -> kind.hindrance(durability).isEmpty()).toList();
    }

    /** Returns the links of a system. Nodes that share a JVM cannot be on hosts of their own. */
    Links links(final PeerKind kind) {
        return kind.way() == PeerKind.Way.DEPLOYED ? links : links.inOneJvm();
    }

    /** Returns what a round of forks runs, in its order. */
    List<BenchmarkCase> cases() {
        final List<BenchmarkCase> cases = new ArrayList<>();
        for (final int payload : payloads) {
            windows.forEach(window ->
                    cases.addAll(loads(PeerCommitsBenchmark.class, payload, "window", window)));
            rates.forEach(rate ->
                    cases.addAll(loads(PeerLatencyBenchmark.class, payload, "rate", rate)));
        }
        if (trials > 0) {
            for (final ElectionTimingPreset setting : ElectionTimingPreset.values()) {
                able().forEach(kind -> cases.add(failovers(kind, setting)));
            }
        }
        return cases;
    }

    private List<BenchmarkCase> loads(final Class<?> benchmark, final int payload,
            final String key, final int value) {
        final Function<PeerKind, List<String>> layouts =
                kind -> key.equals("window") ? kind.layouts(value) : kind.layouts();
        return able().stream().flatMap(kind -> layouts.apply(kind).stream().map(layout -> PeerRun
                .caseOf(new JmhStage(kind + (kind.hasLayouts() ? " (" + layout + ")" : "") + ", "
                        + payload + " B, " + key + " " + value, benchmark.getName(),
                        params(kind, Map.of("layout", layout, "payload", payload, key, value)),
                        forks, 1, 1, seconds, WARM_UP_SHARE * seconds),
                        (kind.way() == PeerKind.Way.DEPLOYED ? LOADED_REST_SECONDS : REST_SECONDS)
                                + (1 + WARM_UP_SHARE) * seconds))).toList();
    }

    private BenchmarkCase failovers(final PeerKind kind, final ElectionTimingPreset setting) {
        final ElectionTiming timing = setting.timing(kind);
        return PeerRun.caseOf(new JmhStage(kind + ", failovers, " + setting.label(),
                PeerFailoverBenchmark.class.getName(),
                params(kind, Map.of("setting", setting.label(),
                        Parameters.HEARTBEAT, timing.heartbeatMs() + "ms",
                        Parameters.TIMEOUT, timing.electionTimeoutMs() + "ms")),
                forks, 0, trials, REST_SECONDS), trials * REST_SECONDS);
    }

    private Map<String, List<String>> params(final PeerKind kind, final Map<String, Object> own) {
        return params(kind, durability, links(kind), own);
    }

    /** Returns JMH's parameters for one system: those that all forks have, and {@code own}. */
    static Map<String, List<String>> params(final PeerKind kind, final Durability durability,
            final Links links, final Map<String, Object> own) {
        final Map<String, List<String>> params = new TreeMap<>(Map.of(
                "peer", List.of(kind.label()), "durability", List.of(durability.label()),
                Links.KEY, List.of(links.label())));
        own.forEach((key, value) -> params.put(key, List.of(value.toString())));
        return params;
    }

    /** Describes this comparison in one line, for the progress output. */
    String describe() {
        return "Peers: " + able().size() + ", each with three nodes "
                + (links == Links.SSH ? "on your hosts, " : "on this machine, ")
                + able().stream().map(this::links).distinct().sorted()
                        .map(each -> "links " + each.label() + ", ").collect(Collectors.joining())
                + durability.label() + ", commands of "
                + String.join(", ", payloads.stream().map(String::valueOf).toList())
                + " bytes, " + forks + (forks == 1 ? " fork" : " interleaved forks")
                + " for each load; about " + PeerRun.minutes(cases(), forks) + " min.";
    }

    /** Chooses the heartbeat and election timeout of the systems in a comparison of failovers. */
    enum ElectionTimingPreset {
        /** The same for all of them. */
        COMMON("common"),
        /** For each the lowest at which it still does its work. */
        LOWEST("lowest");

        private static final ElectionTiming OF_ALL = new ElectionTiming(50, 500);

        private final String label;

        ElectionTimingPreset(final String label) {
            this.label = label;
        }

        /** The name to show in tables and records. */
        String label() {
            return label;
        }

        ElectionTiming timing(final PeerKind kind) {
            return this == COMMON ? OF_ALL : kind.lowest();
        }
    }
}
