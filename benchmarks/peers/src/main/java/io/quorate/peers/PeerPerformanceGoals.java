package io.quorate.peers;

import io.quorate.port.Durability;
import io.quorate.results.PerformanceTarget;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/**
 * Holds Quorate against the best of the peers that are used in the same way: throughput at 32 bytes
 * twice the best, no higher latency at a window of one, half its failover at each setting; ahead of
 * all at 1 KiB. With a process for each node, each length and window has a bar of its own for
 * throughput, and no higher p99; the absolute bars hold for a machine like that of the published
 * figures.
 */
final class PeerPerformanceGoals {
    private static final List<Integer> WINDOWS = List.of(1, 64, 1024);
    private static final int SMALL = 32;
    private static final int LARGE = 1024;
    /** Commits a second of processes by the best peer's: for each payload, by window. */
    private static final Map<Durability, Map<Integer, List<Double>>> DEPLOYED = Map.of(
            Durability.PAGE_CACHE, Map.of(
                    32, List.of(1.5, 2.0, 2.0),
                    256, List.of(1.5, 2.0, 2.0),
                    1024, List.of(1.5, 1.5, 1.2),
                    16_384, List.of(1.0, 1.0, 1.0)),
            Durability.FSYNC, Map.of(
                    32, List.of(1.1, 1.5, 2.0),
                    1024, List.of(1.1, 1.3, 1.3)));

    private final ForkPlan plan;
    private final CommitResultsByPeer figures;
    private final FailoverTable failovers;
    private final List<PerformanceTarget> bars = new ArrayList<>();

    PeerPerformanceGoals(final ForkPlan plan, final CommitResultsByPeer figures,
            final FailoverTable failovers) {
        this.plan = plan;
        this.figures = figures;
        this.failovers = failovers;
    }

    /** Returns the performance goals for which both Quorate and another system were measured. */
    List<PerformanceTarget> held() {
        bars.clear();
        for (final PeerKind.Way way : List.of(PeerKind.Way.NETWORK, PeerKind.Way.IN_PROCESS)) {
            for (final int window : WINDOWS) {
                throughput(way, SMALL, window, 2);
                throughput(way, LARGE, window, 1);
            }
            hold("p50 by the best peer's, window 1, " + way.label(), way, false, 1,
                    kind -> figures.figure(kind, SMALL, 1, CommitMeasurement::p50Ns));
            hold("p99 by the best peer's, window 1, " + way.label(), way, false, 1,
                    kind -> figures.figure(kind, SMALL, 1, CommitMeasurement::p99Ns));
        }
        deployed();
        for (final ElectionTimingPreset setting : ElectionTimingPreset.values()) {
            hold("failover by the best peer's, " + setting.label(), PeerKind.Way.NETWORK, false,
                    0.5, kind -> failovers.figure(kind, setting));
        }
        return List.copyOf(bars);
    }

    private void deployed() {
        for (final int payload : plan.payloads()) {
            final List<Double> bounds = DEPLOYED.getOrDefault(plan.durability(), Map.of())
                    .getOrDefault(payload, List.of());
            for (int i = 0; i < bounds.size(); i++) {
                final int window = WINDOWS.get(i);
                throughput(PeerKind.Way.DEPLOYED, payload, window, bounds.get(i));
                hold("p99 by the best peer's, " + payload + " B, window " + window + ", deployed",
                        PeerKind.Way.DEPLOYED, false, 1,
                        kind -> figures.figure(kind, payload, window, CommitMeasurement::p99Ns));
            }
        }
        if (plan.durability() == Durability.PAGE_CACHE) {
            wanted("p50 in us, window 1", false, 80, 1, commits -> commits.p50Ns() / 1e3);
            wanted("thousand commits/s, window 64", true, 400, 64, PeerPerformanceGoals::thousands);
            wanted("thousand commits/s, window 1024", true, 1300, 1024,
                    PeerPerformanceGoals::thousands);
        }
    }

    private static double thousands(final CommitMeasurement commits) {
        return commits.perSecond() / 1e3;
    }

    private void wanted(final String what, final boolean isAtLeast, final double bound,
            final int window, final ToDoubleFunction<CommitMeasurement> figure) {
        figures.figure(PeerKind.QUORATE_DEPLOYED, SMALL, window, figure).ifPresent(measured ->
                bars.add(measured.bar(what + ", deployed, wanted of this machine", isAtLeast,
                bound)));
    }

    private void throughput(final PeerKind.Way way, final int payload, final int window,
            final double bound) {
        hold("commits/s by the best peer's, " + payload + " B, window " + window + ", "
                + way.label(), way, true, bound,
                kind -> figures.figure(kind, payload, window, CommitMeasurement::perSecond));
    }

    private void hold(final String what, final PeerKind.Way way, final boolean isAtLeast,
            final double bound, final Function<PeerKind, Optional<MedianOverForks>> figure) {
        final PeerKind[] alike = Arrays.stream(PeerKind.values())
                .filter(kind -> kind.way() == way).toArray(PeerKind[]::new);
        final Optional<MedianOverForks> ours = figure.apply(alike[0].measure());
        final Comparator<MedianOverForks> byMedian =
                Comparator.comparingDouble(MedianOverForks::median);
        final Optional<MedianOverForks> best = Arrays.stream(alike)
                .filter(kind -> !kind.equals(kind.measure())).map(figure).flatMap(Optional::stream)
                .max(isAtLeast ? byMedian : byMedian.reversed());
        if (ours.isPresent() && best.isPresent()) {
            bars.add(ours.get().bar(what, isAtLeast, bound, best.get()));
        }
    }
}
