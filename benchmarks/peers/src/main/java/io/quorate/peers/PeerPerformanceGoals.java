package io.quorate.peers;

import io.quorate.peers.quorate.QuorateVariant;
import io.quorate.port.Durability;
import io.quorate.results.ForkEstimate;
import io.quorate.results.PerformanceTarget;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Holds Quorate against its goals. In one JVM they refer to the best peer that is used in the same
 * way: twice its throughput at 32 bytes and no less at 1 KiB, no higher latency at a window of one,
 * and half its failover time. With a process for each node they refer to Aeron Cluster's fastest
 * layout on the same links, and those of the variants also to Quorate's default.
 */
final class PeerPerformanceGoals {
    private static final List<Integer> WINDOWS = List.of(1, 64, 1024);
    private static final int SMALL = 32;
    private static final int LARGE = 1024;
    private static final PeerKind AERON = PeerKind.AERON_CLUSTER_DEPLOYED;
    private static final List<QuorateVariant> SMALL_HOSTS = List.of(QuorateVariant.SMALL_SOCKETS,
            QuorateVariant.SMALL_SHM, QuorateVariant.SMALL_PAGES, QuorateVariant.XFS);
    /** Deployed throughput relative to Aeron Cluster's: for each payload, by window. */
    private static final Map<Durability, Map<Integer, List<Double>>> DEPLOYED = Map.of(
            Durability.PAGE_CACHE, Map.of(
                    SMALL, List.of(1.4, 2.0, 2.0),
                    LARGE, List.of(1.4, 2.5, 3.0),
                    16_384, List.of(1.4, 2.5, 2.5)),
            Durability.FSYNC, Map.of(
                    SMALL, List.of(1.0, 1.5, 2.0),
                    LARGE, List.of(1.0, 1.5, 2.0)));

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
                deployed(payload, WINDOWS.get(i), bounds.get(i));
            }
        }
    }

    private void deployed(final int payload, final int window, final double bound) {
        final PeerKind ours = PeerKind.QUORATE_DEPLOYED;
        final String cell = ", " + payload + " B, window " + window;
        final Function<PeerKind, Optional<ForkFigures>> rate =
                kind -> figures.figure(kind, payload, window, CommitMeasurement::perSecond);
        add("commits/s relative to Aeron Cluster" + cell, true, bound, ours, AERON, rate);
        if (figures.has(ours, payload, window) && figures.has(AERON, payload, window)
                && figures.haveEqualLoad(ours, AERON, payload, window)) {
            add("p99 relative to Aeron Cluster" + cell, false, 1, ours, AERON,
                    kind -> figures.figure(kind, payload, window, CommitMeasurement::p99Ns));
        }
        if (plan.durability() == Durability.PAGE_CACHE && payload <= LARGE) {
            add("commits/s without offload relative to Aeron Cluster" + cell, true, 1,
                    PeerKind.of(QuorateVariant.NO_OFFLOAD), AERON, rate);
        }
        final PeerKind eight = PeerKind.of(QuorateVariant.EIGHT_PROCESSORS);
        final String withEight = "commits/s with 8 processors relative to without" + cell;
        add(withEight, true, 0.9, eight, ours, rate);
        add(withEight, false, 1.1, eight, ours, rate);
        add("commits/s with keys relative to without" + cell, true, 0.8,
                PeerKind.of(QuorateVariant.KEYS), ours, rate);
        add("commits/s relative to the release" + cell, true, 1, ours,
                PeerKind.of(QuorateVariant.RELEASED), rate);
        for (final QuorateVariant host : SMALL_HOSTS) {
            add("commits/s of " + host.label() + " relative to the default" + cell, true, 0.9,
                    PeerKind.of(host), ours, rate);
        }
    }

    private void throughput(final PeerKind.Way way, final int payload, final int window,
            final double bound) {
        hold("commits/s by the best peer's, " + payload + " B, window " + window + ", "
                + way.label(), way, true, bound,
                kind -> figures.figure(kind, payload, window, CommitMeasurement::perSecond));
    }

    /** Adds a goal for Quorate relative to the best other peer of a way. */
    private void hold(final String what, final PeerKind.Way way, final boolean isAtLeast,
            final double bound, final Function<PeerKind, Optional<ForkFigures>> figure) {
        final Comparator<PeerKind> byMean =
                Comparator.comparingDouble(kind -> figure.apply(kind).orElseThrow().mean());
        Arrays.stream(PeerKind.values())
                .filter(kind -> kind.way() == way && !kind.equals(kind.measure())
                        && figure.apply(kind).isPresent())
                .max(isAtLeast ? byMean : byMean.reversed())
                .ifPresent(best -> add(what, isAtLeast, bound, best.measure(), best, figure));
    }

    /** Adds a goal for one peer's figure divided by another's, if both were measured. */
    private void add(final String what, final boolean isAtLeast, final double bound,
            final PeerKind kind, final PeerKind divisor,
            final Function<PeerKind, Optional<ForkFigures>> figure) {
        figure.apply(kind).flatMap(ours -> figure.apply(divisor).map(ours::over))
                .map(ForkEstimate::interval).ifPresent(ratio -> bars.add(
                        new PerformanceTarget(what, isAtLeast, bound, ratio.estimate(), ratio)));
    }
}
