package io.quorate.peers;

import io.quorate.benchmarks.deployed.RunningMembers;
import io.quorate.benchmarks.load.ClosedLoop;
import io.quorate.benchmarks.load.SafetyViolation;
import io.quorate.benchmarks.load.TimedLoadLoop;
import io.quorate.peers.adapter.ConditionWaiter;
import io.quorate.peers.adapter.PeerCluster;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * Puts a system under load, and checks after each interval that its figure counts: all nodes have
 * run and caught up, and the leader has applied each answered command once.
 */
final class PeerLoad {
    /** Commands of a closed loop between two looks at the clock. */
    static final int CHUNK = 64;
    /** The window of a client, unless the load needs a larger one. */
    static final int CLIENT_WINDOW = 1024;

    private static final long SLICE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final PeerCluster peer;
    private final TimedLoadLoop loop;
    private long answeredInWarmUp;
    private RunningMembers members;
    private ResourceUsage before;
    private long completedBefore;

    PeerLoad(final PeerCluster peer, final TimedLoadLoop loop) {
        this.peer = peer;
        this.loop = loop;
    }

    /** Warms the system up faster than a low rate would, by closed loops. Call it first. */
    void warmUpAtFullSpeed(final int payload) {
        final JitWarmUpMonitor warmUp = new JitWarmUpMonitor(peer);
        for (int i = 0; !warmUp.isOver(); i++) {
            final ClosedLoop closed = new ClosedLoop(new PeerLoadTarget(peer),
                    i % 2 == 0 ? 1 : CLIENT_WINDOW, payload);
            runSlice(closed, () -> closed.complete(CHUNK));
            answeredInWarmUp += closed.offered();
        }
    }

    /**
     * Repeats the benchmark's method until the JIT compilers rest. Call it right before the
     * measurement, because any other code or load in between would start them again.
     */
    void runUntilCompilersRest(final Runnable invocation) {
        final JitWarmUpMonitor warmUp = new JitWarmUpMonitor(peer);
        while (!warmUp.isOver()) {
            runSlice(loop, invocation);
        }
    }

    private void runSlice(final TimedLoadLoop of, final Runnable invocation) {
        final long startNs = System.nanoTime();
        of.beginInterval();
        while (System.nanoTime() - startNs < SLICE_NS) {
            invocation.run();
        }
        of.drain();
        awaitCaughtUp();
    }

    /** Begins an interval. Reading the costs takes milliseconds, so no command is under way. */
    void begin() {
        members = new RunningMembers(peer.nodeProcesses());
        before = ResourceUsage.of(peer);
        completedBefore = loop.completed();
        loop.rampUp(CHUNK);
        loop.beginInterval();
    }

    /**
     * Ends an interval, shows its costs, and checks it.
     *
     * @param recordLatencies runs unless the system answers out of order, and so has none
     * @throws SafetyViolation if the leader has applied fewer or more commands than were answered
     */
    void end(final Runnable recordLatencies) {
        if (peer.isOrdered()) {
            recordLatencies.run();
        }
        loop.drain();
        CostProfiler.showLoad(peer, before, loop.completed() - completedBefore, loop.latencyNs());
        members.requireAllRan();
        verify();
    }

    private void awaitCaughtUp() {
        ConditionWaiter.await("all followers to catch up with the load", () -> {
            peer.poll(number -> {});
            return peer.isCaughtUp();
        });
    }

    private void verify() {
        awaitCaughtUp();
        final long answered = answeredInWarmUp + loop.offered();
        awaitApplied(peer, answered, number -> {});
        if (peer.applied() != answered) {
            throw new SafetyViolation(answered + " commands were sent and answered, but the leader"
                    + " has applied " + peer.applied());
        }
    }

    /** Waits until the leader has applied what was answered; throws if a command is lost. */
    static void awaitApplied(final PeerCluster peer, final long answered,
            final LongConsumer onAnswer) {
        final boolean isApplied = ConditionWaiter.holdsInTime(() -> {
            peer.poll(onAnswer);
            return peer.applied() >= answered;
        });
        if (!isApplied) {
            throw new SafetyViolation("lost: " + answered + " commands were answered, but the"
                    + " leader has applied " + peer.applied());
        }
    }
}
