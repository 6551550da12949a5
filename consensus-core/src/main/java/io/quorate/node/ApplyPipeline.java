package io.quorate.node;

import io.quorate.node.apply.Applier;
import io.quorate.node.events.Notices;
import io.quorate.node.membership.LeadershipNotifier;
import io.quorate.node.snapshots.CommittedState;
import io.quorate.node.snapshots.SnapshotContents;
import io.quorate.node.snapshots.SnapshotManager;
import io.quorate.port.StateMachine;
import io.quorate.port.Storage;
import io.quorate.port.UpgradeListener;
import io.quorate.raft.Raft;
import io.quorate.raft.RaftConfig;

/**
 * Creates and connects the parts that keep the state machine up to date, and calls them in order.
 * <pre>
 *   SnapshotManager ─► Applier ─► CommittedState ─► LeadershipNotifier ─► DateKeeper, TimeEntries
 *   restore, take      apply      commit a store    who leads             date, timers that are due
 * </pre>
 */
final class ApplyPipeline {
    private static final int BUDGETS_PER_HEARTBEAT = 4;

    final Notices notices;
    final Applier applier;
    final SnapshotManager snapshots;
    final NodeSampler sampler;
    private final Raft raft;
    private final RequestPipeline requests;
    private final CommittedState committed;
    private final LeadershipNotifier leadership;
    private final StateMachineCloser closer;
    private UpgradeListener awaitsUpgrade;               // null once told, or if there is none
    private long limit = Long.MAX_VALUE;                 // of the entries that a store may contain

    ApplyPipeline(final RaftConfig config, final IngressConfig limits, final SnapshotPolicy policy,
            final Storage storage, final StateMachine stateMachine, final Clocks clocks,
            final RequestPipeline requests, final Raft raft) {
        this.raft = raft;
        this.requests = requests;
        notices = requests.notices;
        applier = new Applier(storage.log(), stateMachine, requests.sessions, requests.pending,
                new Applier.Budget(clocks.monotonic(),
                        config.heartbeatNs() / BUDGETS_PER_HEARTBEAT),
                limits, requests.time, raft.upgrade()::isInEffectAt);
        committed = new CommittedState(config.clusterId(), storage.log(), requests.sessions,
                requests.time.records(), applier, stateMachine);
        snapshots = new SnapshotManager(policy, config.clusterId(), storage, raft, applier,
                new SnapshotContents(requests.sessions, requests.time.records(), stateMachine),
                clocks.monotonic(), notices);
        snapshots.start(committed);
        leadership = new LeadershipNotifier(raft, stateMachine);
        awaitsUpgrade = stateMachine.ability(UpgradeListener.class);
        closer = new StateMachineCloser(stateMachine);
        sampler = new NodeSampler(config.self(), raft, applier, clocks.monotonic());
    }

    /** Applies what is committed, within the time budget; returns how much was done. */
    int doWork(final long nowNs) {
        sampler.sample(nowNs);
        int work = snapshots.doWork(nowNs);
        if (!snapshots.isRestoring()) {
            tellUpgrade();
            limit = committed.limit(raft.durableIndex());
            work += sampler.apply(lastToApply());
            committed.settle();
            leadership.settle(applier.leaderTerm(), applier.restoredIndex());
            work += requests.date.settle(nowNs, applier.appliedIndex());
            work += requests.timeEntries.settle(applier.appliedIndex());
        }
        requests.room.settle(applier.appliedIndex(), snapshots.isRestoring());
        return work;
    }

    private void tellUpgrade() {
        if (awaitsUpgrade != null && raft.upgrade().isInEffectAt(raft.commitIndex())) {
            awaitsUpgrade.onUpgrade(raft.upgrade().index());
            awaitsUpgrade = null;
        }
    }

    /**
     * Tells the state machine that this member no longer leads, as the node stops.
     *
     * @param reason gets what the state machine throws; null to throw it
     */
    void stop(final Throwable reason) {
        try {
            leadership.stop();
        } catch (final RuntimeException e) {
            if (reason == null) {
                throw e;
            }
            reason.addSuppressed(e);
        }
    }

    /** Makes the last calls of the state machine: ends leadership and snapshot, then closes it. */
    void close() {
        try (closer) {
            try {
                stop(null);
            } finally {
                snapshots.close();
            }
        }
    }

    private long lastToApply() {
        return Math.min(raft.commitIndex(), limit);
    }

    /** Whether there is work to do at once. */
    boolean isBusy() {
        return applier.isBehind(lastToApply()) || snapshots.isBusy();
    }
}
