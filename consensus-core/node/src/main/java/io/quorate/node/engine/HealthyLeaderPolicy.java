package io.quorate.node.engine;

import io.quorate.node.Health;
import io.quorate.node.HealthLimits;
import io.quorate.port.DiskProbe;
import io.quorate.raft.Fitness;
import io.quorate.raft.Raft;
import io.quorate.raft.RaftConfig;
import io.quorate.raft.Role;

/**
 * Keeps leadership with healthy members. An unhealthy leader transfers leadership if a healthy
 * member can take over; otherwise it goes on leading. An unhealthy follower starts no election
 * until there has been no leader for several election timeouts, so that two unhealthy voters still
 * form a cluster. It votes like any other member, and reports its health to the leader. A member
 * with damage on its disk counts as unhealthy, whatever the limits, and so does one whose entries
 * lately reached no quorum.
 */
final class HealthyLeaderPolicy {
    private static final int ANYBODY = 0;
    private static final int BEATS_OF_NOTICE = 3;

    private HealthMonitor monitor;
    private DiskProbe probe = DiskProbe.NONE;
    private final Raft raft;
    private final long retryNs;
    private final long noticeNs;
    private final long electionNs;
    private long quietNs;
    private long electAfterNs;
    private long dueNs;
    private long leaderSeenNs;
    private long mayTransferNs;
    private long healthyNs;
    private long transfers;

    /** Creates a policy by which every member is healthy, until {@link #limit} is called. */
    HealthyLeaderPolicy(final Raft raft, final RaftConfig config, final long nowNs) {
        this.raft = raft;
        retryNs = config.electionTimeoutNsMin();
        noticeNs = BEATS_OF_NOTICE * config.heartbeatNs();
        electionNs = config.electionTimeoutNsMax();
        limit(HealthLimits.off(), nowNs);
    }

    /** Begins anew with these limits. */
    void limit(final HealthLimits limits, final long nowNs) {
        monitor = new HealthMonitor(limits);
        quietNs = limits.quietNs();
        mayTransferNs = nowNs;
        healthyNs = nowNs;
        electAfterNs = limits.standAfter() * electionNs;
        leaderSeenNs = nowNs;
        dueNs = nowNs;
    }

    /** Sets the probe that tests the disk. */
    void watchDisk(final DiskProbe ofDisk) {
        probe = ofDisk;
    }

    /** Judges the health at {@code nowNs} and acts on it; returns how much was done. */
    int checkHealth(final long nowNs, final long appliedIndex) {
        monitor.onCycle(nowNs, dueNs);
        monitor.onProbe(probe.waitedNs());
        final boolean isHealthy = monitor.judge(raft.lastIndex(), raft.durableIndex(),
                raft.commitIndex(), appliedIndex) == Health.HEALTHY
                && !raft.storedDamage().forbidsLeading() && !raft.stall().forbidsLeading();
        leaderSeenNs = raft.leaderId() == 0 ? leaderSeenNs : nowNs;
        raft.onFitness(isHealthy ? Fitness.FIT
                : nowNs - leaderSeenNs < electAfterNs ? Fitness.UNFIT : Fitness.NEEDED);
        dueNs = nextDeadlineNs(nowNs);
        healthyNs = isHealthy ? nowNs : healthyNs;
        return isToTransfer(nowNs) ? transfer(nowNs) : 0;
    }

    /** Returns the earlier of Raft's next deadline and the next check of the disk probe. */
    long nextDeadlineNs(final long nowNs) {
        final long raftNs = raft.nextDeadlineNs();
        final long lookNs = nowNs + probe.intervalNs();
        return probe.intervalNs() == 0 || raftNs - lookNs < 0 ? raftNs : lookNs;
    }

    /**
     * Whether this unhealthy leader should transfer leadership now. It first waits a few
     * heartbeats, in case the other members turn out to be unhealthy too.
     */
    private boolean isToTransfer(final long nowNs) {
        return raft.role() == Role.LEADER && nowNs - healthyNs > noticeNs
                && nowNs - mayTransferNs >= 0;
    }

    private int transfer(final long nowNs) {
        final boolean isBegun = raft.transfer(ANYBODY) > 0;
        mayTransferNs = nowNs + (isBegun ? quietNs : retryNs);
        transfers += isBegun ? 1 : 0;
        return isBegun ? 1 : 0;
    }

    /** How often this node has begun to transfer leadership for its health. */
    long transfers() {
        return transfers;
    }

    /** The probe that tests the disk. */
    DiskProbe probe() {
        return probe;
    }

    /** Returns the monitor that computes this node's health. */
    HealthMonitor monitor() {
        return monitor;
    }

    /** When this member last knew a leader; its start if it never did. */
    long leaderSeenNs() {
        return leaderSeenNs;
    }
}
