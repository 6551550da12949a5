package io.quorate.peers;

import io.quorate.port.Durability;
import io.quorate.results.Links;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one fork is to do.
 *
 * @param durability what an acknowledged command survives
 * @param payloads   bytes of a command
 * @param windows    commands outstanding
 * @param warmUpNs   of each window at least, in nanoseconds; see {@link JitWarmUpMonitor}
 * @param measureNs  of each window, in nanoseconds
 * @param trials     failovers at each {@link ElectionTimingPreset}; 0 for none
 * @param seed       decides when leaders are killed
 * @param rates      commands a second of the open loops that follow the closed ones; may be none
 * @param links      of the peers that have a process for each node
 */
record ForkPlan(Durability durability, List<Integer> payloads, List<Integer> windows,
        long warmUpNs, long measureNs, int trials, long seed, List<Integer> rates, Links links) {
    /** A plan on loopback, without open loops. */
    ForkPlan(final Durability durability, final List<Integer> payloads, final List<Integer> windows,
            final long warmUpNs, final long measureNs, final int trials, final long seed) {
        this(durability, payloads, windows, warmUpNs, measureNs, trials, seed, List.of(),
                Links.LOOPBACK);
    }

    /** Encodes this plan as the arguments of a fork. */
    List<String> arguments() {
        return List.of(durability.label(), joined(payloads), joined(windows),
                Long.toString(warmUpNs), Long.toString(measureNs), Integer.toString(trials),
                Long.toString(seed), joined(rates), links.label());
    }

    /** The numbers with commas between them. */
    static String joined(final List<Integer> numbers) {
        return numbers.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    /** Decodes a plan from the result of {@link #arguments}. */
    static ForkPlan of(final List<String> arguments) {
        return new ForkPlan(Durability.ofLabel(arguments.get(0)), parted(arguments.get(1)),
                parted(arguments.get(2)), Long.parseLong(arguments.get(3)),
                Long.parseLong(arguments.get(4)), Integer.parseInt(arguments.get(5)),
                Long.parseLong(arguments.get(6)), parted(arguments.get(7)),
                Links.ofLabel(arguments.get(8)));
    }

    private static List<Integer> parted(final String numbers) {
        return Stream.of(numbers.split(",")).filter(number -> !number.isEmpty())
                .map(Integer::valueOf).toList();
    }

    /** A copy of this plan with another seed. */
    ForkPlan seeded(final long other) {
        return new ForkPlan(durability, payloads, windows, warmUpNs, measureNs, trials, other,
                rates, links);
    }

    /** Returns the links of a peer. Nodes that share a JVM cannot be on hosts of their own. */
    Links links(final PeerKind kind) {
        return kind.way() == PeerKind.Way.DEPLOYED ? links : links.inOneJvm();
    }

    /**
     * Returns the payload lengths to measure, in one list for each cluster that the fork starts. A
     * cluster of processes is slow to start, so it gets all lengths; other clusters get one each.
     */
    List<List<Integer>> payloadsByCluster(final PeerKind kind) {
        return PeerKind.QUORATE_VARIANTS.contains(kind)
                || kind.equals(PeerKind.AERON_CLUSTER_DEPLOYED)
                        ? List.of(payloads) : payloads.stream().map(List::of).toList();
    }

    /** About how long a fork of that peer takes, in seconds. */
    int seconds(final PeerKind kind) {
        final int clusters = payloadsByCluster(kind).size();
        final double load = kind.layouts().size() * (clusters
                * (START_SECONDS + WARM_UP_SECONDS)
                + (warmUpNs + measureNs) / 1e9 * payloads.size()
                        * (windows.size() + rates.size()));
        return (int) Math.ceil(load + (trials == 0 ? 0
                : SETTINGS * (START_SECONDS + trials * (TRIAL_SECONDS + kind.warmUpNs() / 1e9))));
    }

    /** Returns how many progress steps a fork of the given system reports. */
    int steps(final PeerKind kind) {
        return payloads.size() * kind.layouts().size() * windows.size() + SETTINGS * trials;
    }

    private static final int SETTINGS = ElectionTimingPreset.values().length;
    private static final double START_SECONDS = 3;
    private static final double WARM_UP_SECONDS = 24;    // as a rule; see JitWarmUpMonitor
    private static final double TRIAL_SECONDS = 3;
}
