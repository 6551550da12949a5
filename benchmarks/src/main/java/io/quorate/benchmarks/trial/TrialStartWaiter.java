package io.quorate.benchmarks.trial;

import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.Member;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * Waits for the moment at which a trial begins: a leader has led for at least two heartbeats, and
 * the point within the heartbeat interval is random. Without that, each fault would follow its
 * heartbeat at the same distance, and all trials would measure the same case.
 */
final class TrialStartWaiter {
    private static final int HEARTBEATS_STABLE = 2;

    private final ClusterRig rig;
    private final SplittableRandom random;
    private final long heartbeatNs;

    TrialStartWaiter(final ClusterRig rig, final long seed) {
        this.rig = rig;
        random = new SplittableRandom(seed);
        heartbeatNs = TimeUnit.MILLISECONDS.toNanos(rig.config().heartbeatMs());
    }

    /**
     * Waits for the moment to start a trial, running {@code load} in every cycle; returns the
     * leader.
     */
    Member await(final Runnable load) {
        rig.prepareRestarts(load);
        Member leader = rig.awaitLeader();
        long term = leader.term();
        long goAtNs = goAtNs();
        while (System.nanoTime() - goAtNs < 0) {
            rig.turn();
            load.run();
            rig.idle(0);
            if (rig.leader() != leader || leader.term() != term) {
                leader = rig.awaitLeader();      // there was an election: start over
                term = leader.term();
                goAtNs = goAtNs();
            }
        }
        return leader;
    }

    private long goAtNs() {
        return System.nanoTime() + HEARTBEATS_STABLE * heartbeatNs + random.nextLong(heartbeatNs);
    }
}
