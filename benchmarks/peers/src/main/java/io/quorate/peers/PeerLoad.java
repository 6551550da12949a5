package io.quorate.peers;

import io.quorate.benchmarks.deployed.RunningMembers;
import io.quorate.benchmarks.load.ClosedLoop;
import io.quorate.benchmarks.load.TimedLoadLoop;
import io.quorate.benchmarks.rig.SafetyViolation;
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

    private static final long SLICE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Peer peer;
    private final TimedLoadLoop loop;
    private long answeredInWarmUp;
    private RunningMembers members;

    PeerLoad(final Peer peer, final TimedLoadLoop loop) {
        this.peer = peer;
        this.loop = loop;
    }

    /** Runs closed loops at these windows in turn until the JIT compilers rest. Call it first. */
    void warmUp(final int payload, final int... windows) {
        final JitWarmUpMonitor warmUp = new JitWarmUpMonitor(peer);
        for (int i = 0; !warmUp.isOver(); i++) {
            final ClosedLoop slice =
                    new ClosedLoop(new PeerLoadTarget(peer), windows[i % windows.length], payload);
            final long startNs = System.nanoTime();
            while (System.nanoTime() - startNs < SLICE_NS) {
                slice.complete(CHUNK);
            }
            slice.drain();
            answeredInWarmUp += slice.offered();
        }
        verify();
    }

    /** Begins an interval. */
    void begin() {
        members = new RunningMembers(peer.nodeProcesses());
        loop.beginInterval();
    }

    /**
     * Ends an interval, and checks it.
     *
     * @param recordLatencies runs unless the system answers out of order, and so has none
     * @throws SafetyViolation if the leader has applied fewer or more commands than were answered
     */
    void end(final Runnable recordLatencies) {
        if (peer.isOrdered()) {
            recordLatencies.run();
        }
        loop.drain();
        members.requireAllRan();
        verify();
    }

    private void verify() {
        ConditionWaiter.await("all followers to catch up with the load", () -> {
            peer.poll(number -> {});
            return peer.isCaughtUp();
        });
        final long answered = answeredInWarmUp + loop.offered();
        awaitApplied(peer, answered, number -> {});
        if (peer.applied() != answered) {
            throw new SafetyViolation(answered + " commands were sent and answered, and the leader"
                    + " has applied " + peer.applied());
        }
    }

    /** Waits until the leader has applied what was answered; throws if a command is lost. */
    static void awaitApplied(final Peer peer, final long answered, final LongConsumer onAnswer) {
        final boolean isApplied = ConditionWaiter.holdsInTime(() -> {
            peer.poll(onAnswer);
            return peer.applied() >= answered;
        });
        if (!isApplied) {
            throw new SafetyViolation("lost: " + answered + " commands were answered, and the"
                    + " leader has applied " + peer.applied());
        }
    }
}
