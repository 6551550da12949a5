package io.quorate.peers;

import io.quorate.benchmarks.deployed.RunningMembers;
import io.quorate.benchmarks.load.ClosedLoop;
import io.quorate.benchmarks.load.JmhParamsConverter;
import io.quorate.benchmarks.load.RecordedOpenLoop;
import io.quorate.benchmarks.rig.SafetyViolation;
import io.quorate.results.Links;
import io.quorate.results.RunPart;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import org.HdrHistogram.Histogram;

/**
 * Measures commits of a peer that runs: a closed loop at one window after another, then open loops
 * at rising rates. When it has
 * ended, the leader must have applied what was answered, each command once.
 */
final class CommitRun {
    private static final int CHUNK = 64;
    private static final long SLICE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final double RATE_MET = 0.99;
    /** Until nothing of the load is left to do, at least; and what is measured after that. */
    private static final long REST_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Peer peer;
    private final PeerKind kind;
    private final String layout;
    private final PeerConfig config;
    private final ForkPlan plan;
    private final RunPart part;
    private final JitWarmUpMonitor warmUp;
    private long answered;
    private double othersShare;

    CommitRun(final Peer peer, final PeerKind kind, final String layout, final PeerConfig config,
            final ForkPlan plan, final RunPart part) {
        this.peer = peer;
        this.kind = kind;
        this.layout = layout;
        this.config = config;
        this.plan = plan;
        this.part = part;
        warmUp = new JitWarmUpMonitor(peer, Math.max(plan.warmUpNs(), kind.warmUpNs()));
    }

    /**
     * Runs all payload lengths and windows in turn until the JIT compilers rest. They then have
     * seen every load, and seldom start again in a later measurement.
     */
    void warmUp(final List<Integer> payloads) {
        while (true) {
            for (final int payload : payloads) {
                for (final int window : plan.windows()) {
                    final ClosedLoop loop =
                            new ClosedLoop(new PeerLoadTarget(peer), window, payload);
                    run(loop, SLICE_NS);
                    drain(loop);
                    if (warmUp.isOver()) {
                        return;
                    }
                }
            }
        }
    }

    /** Measures commits for one payload length and window, after a short run of the same load. */
    CommitMeasurement measure(final int payload, final int window) {
        awaitCaughtUp();
        final ClosedLoop loop = new ClosedLoop(new PeerLoadTarget(peer), window, payload);
        run(loop, plan.warmUpNs());
        final CommitMeasurement commits = warmUp.atRest(() -> measure(loop, payload, window));
        if (peer.isOrdered()) {
            record("peer-commit", loop.latencyNs().copy(), payload, "window", window);
        }
        drain(loop);
        awaitCaughtUp();
        return commits;
    }

    /** Keeps one load from slowing the next, and refuses a load that went on without a node. */
    private void awaitCaughtUp() {
        ConditionWaiter.await("all followers to catch up with the last load", () -> {
            peer.poll(number -> {});
            return peer.isCaughtUp();
        });
    }

    private void drain(final ClosedLoop loop) {
        loop.drain();
        answered += loop.offered();
    }

    private CommitMeasurement measure(final ClosedLoop loop, final int payload, final int window) {
        final RunningMembers members = new RunningMembers(peer.nodeProcesses());
        loop.beginInterval();
        final ResourceUsage before = ResourceUsage.of(peer);
        final long startNs = System.nanoTime();
        final long commands = run(loop, plan.measureNs());
        final long tookNs = System.nanoTime() - startNs;
        final ResourceUsage effort = ResourceUsage.of(peer).since(before);
        othersShare = effort.othersShare(tookNs);
        loop.endInterval();
        members.requireAllRan();
        final Histogram latency = loop.latencyNs();
        return new CommitMeasurement(layout, payload, window, commands * 1e9 / tookNs,
                percentile(latency, 50), percentile(latency, 99),
                peer.isOfThisJvm() ? (double) effort.allocatedBytes() / commands : Double.NaN,
                (double) effort.cpuNs() / commands, latency.getMean() * commands / tookNs);
    }

    /**
     * Records the latencies at each planned rate, until the peer cannot keep up. Skips rates above
     * {@code bestPerSecond}, whose backlog might take minutes to drain.
     */
    void measureRates(final int payload, final double bestPerSecond) {
        for (final int rate : plan.rates()) {
            if (!peer.isOrdered() || rate > bestPerSecond) {
                break;
            }
            final RecordedOpenLoop loop =
                    new RecordedOpenLoop(PeerLoadTarget.ofOpenLoop(peer), rate, config.window(),
                            payload);
            run(loop, plan.warmUpNs());
            run(loop, plan.measureNs());
            answered += loop.offered();
            if (loop.achievedPerSecond() < RATE_MET * rate) {
                break;
            }
            record("peer-open", loop.latencyNs(), payload, "rate", rate);
        }
    }

    private static void run(final RecordedOpenLoop loop, final long forNs) {
        final long startNs = System.nanoTime();
        loop.beginInterval();
        while (System.nanoTime() - startNs < forNs) {
            loop.complete(1);
        }
        loop.endInterval();
    }

    /** Returns a latency percentile; NaN for a peer whose answers are only counted. */
    private double percentile(final Histogram latency, final double percentile) {
        return peer.isOrdered() ? latency.getValueAtPercentile(percentile) : Double.NaN;
    }

    /** Measures the processor time of an idle node, as a share of one processor. */
    double idleShare() {
        final JitWarmUpMonitor afterLoad = new JitWarmUpMonitor(peer, REST_NS);
        while (!afterLoad.isOver()) {
            LockSupport.parkNanos(LOOK_NS);
        }
        final long startNs = System.nanoTime();
        final ResourceUsage before = ResourceUsage.of(peer);
        LockSupport.parkNanos(REST_NS);
        return (double) ResourceUsage.of(peer).since(before).cpuNs() / (System.nanoTime() - startNs)
                / Peer.NODES;
    }

    /** Returns the share of the processors that other work used in the last measurement. */
    double othersShare() {
        return othersShare;
    }

    private static long run(final ClosedLoop loop, final long forNs) {
        final long startNs = System.nanoTime();
        long commands = 0;
        while (System.nanoTime() - startNs < forNs) {
            loop.complete(CHUNK);
            commands += CHUNK;
        }
        return commands;
    }

    private void record(final String log, final Histogram latency, final int payload,
            final String param, final int value) {
        final Map<String, String> params = new HashMap<>(Map.of("peer", kind.label(),
                "durability", config.durability().label(),
                Links.KEY, config.links().label(),
                "payload", Integer.toString(payload),
                param, Integer.toString(value)));
        if (kind.hasLayouts()) {
            params.put("layout", layout);
        }
        part.record(JmhParamsConverter.name(log, params), "", latency);
    }

    /**
     * Checks that the leader applied exactly the commands that were answered, and that no
     * node was left behind.
     *
     * @throws SafetyViolation if it applied fewer or more
     */
    void verify() {
        awaitCaughtUp();
        awaitApplied(peer, answered, number -> {});
        if (peer.applied() != answered) {
            throw new SafetyViolation(answered + " commands were sent and answered, and the leader"
                    + " has applied " + peer.applied());
        }
    }

    /** Waits until the leader has applied what was answered; throws if a command is lost. */
    static void awaitApplied(final Peer peer, final long answered, final LongConsumer onAnswer) {
        try {
            ConditionWaiter.await("what was answered to be applied", () -> {
                peer.poll(onAnswer);
                return peer.applied() >= answered;
            });
        } catch (final IllegalStateException e) {
            throw new SafetyViolation("lost: " + answered + " commands were answered, and the"
                    + " leader has applied " + peer.applied());
        }
    }
}
