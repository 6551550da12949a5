package io.quorate.internal.node.health;

import io.quorate.internal.node.apply.Applier;
import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.node.status.NodeLog;
import io.quorate.internal.raft.Fitness;
import io.quorate.internal.raft.Raft;
import io.quorate.node.Explanation;
import io.quorate.node.Health;
import io.quorate.port.DiskProbe;
import io.quorate.raft.Role;
import java.util.function.Supplier;

/**
 * Keeps leadership with healthy members. An unhealthy leader transfers leadership if a healthy
 * member can take over; otherwise it goes on leading. An unhealthy follower starts no election
 * until there has been no leader for several election timeouts, so that two unhealthy voters still
 * form a cluster. It votes like any other member, and reports its health to the leader. A member
 * with damage on its disk counts as unhealthy, whatever the limits, and so does one whose entries
 * lately reached no quorum.
 *
 * <p>A slow state machine is often slow everywhere, so its leader gives way only to a member that
 * has applied half of its backlog. One that is stuck in a call does so whatever the limits are,
 * since its heartbeats go on and nobody else would notice.
 */
public final class HealthyLeaderPolicy {
    /** Longest election timeouts for which a stuck leader stays if nothing waits for it. */
    private static final int TIMEOUTS_UNNEEDED = 10;
    /** And for which it tries to transfer leadership, before it simply steps down. */
    private static final int TIMEOUTS_TO_TRANSFER = 2;
    private static final int BEATS_OF_NOTICE = 3;

    final DivergenceReporter divergence;

    private final HealthMonitor monitor;
    private final DiskProbe probe;
    private final Raft raft;
    private final Supplier<Explanation> explanation;
    private final NodeLog log;
    private final long retryNs;
    private final long noticeNs;
    private final long electionNs;
    private final long quietNs;
    private final long electAfterNs;
    private Health health = Health.HEALTHY;
    private long dueNs;
    private long leaderSeenNs;
    private long mayTransferNs;
    private long triedNs;
    private long healthyNs;
    private long transfers;
    private long stuckNs;                        // for how long the present call has lasted
    private long needlessNs;                     // when giving way would last have helped nobody

    public HealthyLeaderPolicy(final NodeDescription node, final Raft raft,
            final Supplier<Explanation> explanation, final long nowNs) {
        this.raft = raft;
        this.explanation = explanation;
        log = node.log;
        monitor = new HealthMonitor(node.health);
        probe = node.probe;
        divergence = new DivergenceReporter(node, raft);
        retryNs = node.config.electionTimeoutNsMin();
        noticeNs = BEATS_OF_NOTICE * node.config.heartbeatNs();
        electionNs = node.config.electionTimeoutNsMax();
        quietNs = node.health.quietNs();
        electAfterNs = node.health.standAfter() * electionNs;
        mayTransferNs = nowNs;
        triedNs = nowNs;
        needlessNs = nowNs;
        healthyNs = nowNs;
        leaderSeenNs = nowNs;
        dueNs = nowNs;
    }

    /** Judges the health at {@code nowNs} and acts on it; returns how much was done. */
    public int checkHealth(final long nowNs, final long appliedIndex) {
        stuckNs = 0;
        needlessNs = nowNs;
        return judge(nowNs, appliedIndex);
    }

    /**
     * Does the same during a slow call.
     *
     * @param isAwaited whether requests wait that another leader could serve sooner
     */
    public int checkDuringCall(final long nowNs, final Applier applier, final long turnNs,
            final boolean isAwaited) {
        stuckNs = turnNs;
        final int work = judge(nowNs, applier.finishedIndex());
        final long wanted = Math.max(1, applier.appliedIndex());
        final boolean isNeeded = isAwaited || turnNs > TIMEOUTS_UNNEEDED * electionNs;
        if (!isNeeded || !raft.execution().isAppliedElsewhere(wanted)) {
            needlessNs = nowNs;
        } else if (!isStalled()) {
            return work;                         // the whole process was paused
        } else if (nowNs - needlessNs > retryNs + TIMEOUTS_TO_TRANSFER * electionNs) {
            raft.execution().resign();
            return 1;
        } else if (nowNs - needlessNs > retryNs && nowNs - triedNs > retryNs) {
            return work + transfer(nowNs, wanted);
        }
        return work;
    }

    private int judge(final long nowNs, final long appliedIndex) {
        raft.execution().report(appliedIndex, isStalled());
        divergence.onCycle();
        monitor.inCall(stuckNs > 0);
        monitor.onCycle(nowNs, dueNs);
        monitor.onProbe(probe.waitedNs());
        final Health measured = monitor.judge(raft.lastIndex(), raft.durableIndex(),
                raft.commitIndex(), appliedIndex);
        final boolean isSound =
                !raft.storedDamage().forbidsLeading() && !raft.stall().forbidsLeading();
        final boolean isHealthy = isSound && measured == Health.HEALTHY;
        final boolean isOnlySlow = isSound && measured == Health.SLOW_APPLY;
        if (raft.leaderId() != 0) {
            leaderSeenNs = nowNs;
        }
        // An unfit leader fails its followers' checks, even if they are just as slow.
        raft.onFitness(isHealthy || isOnlySlow && raft.role() == Role.LEADER ? Fitness.FIT
                : nowNs - leaderSeenNs < electAfterNs ? Fitness.UNFIT : Fitness.NEEDED);
        dueNs = nextDeadlineNs(nowNs);
        if (isHealthy) {
            healthyNs = nowNs;
        }
        become(isStalled() && measured == Health.HEALTHY ? Health.SLOW_APPLY : measured);
        final long wanted = isOnlySlow ? (appliedIndex + raft.commitIndex()) / 2 + 1 : 0;
        return isToTransfer(nowNs) && raft.execution().isAppliedElsewhere(wanted)
                ? transfer(nowNs, wanted) : 0;
    }

    private void become(final Health next) {
        if (next == health) {
            return;
        }
        health = next;
        switch (next) {
            case HEALTHY -> log.info("is healthy again");
            case SLOW_APPLY -> log.warn("is not healthy enough to lead: ", next,
                    System.lineSeparator(), explanation.get());   // hold-entries may have paused it
            default -> log.warn("is not healthy enough to lead: ", next);
        }
    }

    /** Whether the state machine has been in one call for an election timeout. */
    public boolean isStalled() {
        return stuckNs >= retryNs;
    }

    /** For how long it has been in its present call, if that is slow; else 0. */
    long stuckNs() {
        return stuckNs;
    }

    /** The health that users see, in which a stalled state machine is a slow one. */
    Health health() {
        return raft.comparison().divergence() == null ? health : Health.DIVERGED;
    }

    /** Returns the earlier of Raft's next deadline and the next check of the disk probe. */
    public long nextDeadlineNs(final long nowNs) {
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

    private int transfer(final long nowNs, final long appliedThere) {
        final boolean isBegun = raft.execution().transferToOneWith(appliedThere);
        triedNs = nowNs;
        mayTransferNs = nowNs + (isBegun ? quietNs : retryNs);
        transfers += isBegun ? 1 : 0;
        return isBegun ? 1 : 0;
    }

    /** How often this node has begun to transfer leadership for its health. */
    long transfers() {
        return transfers;
    }

    /** Returns the monitor that computes this node's health. */
    public HealthMonitor monitor() {
        return monitor;
    }

    /** When this member last knew a leader; its start if it never did. */
    long leaderSeenNs() {
        return leaderSeenNs;
    }
}
