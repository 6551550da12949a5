package io.quorate.internal.node.snapshots;

import io.quorate.internal.frames.UpgradeEntry;
import io.quorate.internal.node.apply.Applier;
import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.node.requests.RequestPipeline;
import io.quorate.internal.node.standin.Loan;
import io.quorate.internal.node.status.MetricsSampler;
import io.quorate.internal.ports.CommandValidator;
import io.quorate.internal.raft.Raft;
import io.quorate.internal.raft.RaftConfig;
import io.quorate.node.Clocks;
import io.quorate.port.CloseableStateMachine;
import io.quorate.port.LeadershipListener;
import io.quorate.port.StateMachine;
import io.quorate.port.Storage;
import io.quorate.port.UpgradeListener;
import io.quorate.raft.Role;
import io.quorate.wire.Message;
import org.agrona.concurrent.NanoClock;

/**
 * Creates and connects the parts that keep the state machine up to date, and calls them in order.
 * <pre>
 *   SnapshotManager            restores and takes snapshots
 *   Applier                    applies entries
 *   StoredNodeState            commits a store
 *   LeadershipNotifier         tells who leads
 *   ReplicatedClockCorrector   appends what is due for the date and for timers
 * </pre>
 */
public final class ApplyPipeline {
    public final Applier applier;
    public final SnapshotManager snapshots;
    public final MetricsSampler sampler;
    private final Raft raft;
    private final NanoClock clock;
    private final RequestPipeline requests;
    private final StoredNodeState committed;
    private final LeadershipNotifier leadership;
    private final StateMachineCloser closer;
    private final UpgradeListener upgrades;              // null if there is none
    private int toldVersion = Message.VERSION;
    private long limit = Long.MAX_VALUE;                 // of the entries that a store may contain

    public ApplyPipeline(final NodeDescription node, final Raft raft,
            final RequestPipeline requests) {
        final RaftConfig config = node.config;
        final Storage storage = node.storage;
        final StateMachine stateMachine = node.stateMachine;
        final Clocks clocks = node.clocks;
        this.raft = raft;
        this.requests = requests;
        applier = new Applier(node, raft, requests);
        final CommandValidator validator = stateMachine.ability(CommandValidator.class);
        if (validator != null) {
            validator.onStart(() -> raft.upgrade().versionAt(applier.appliedIndex()),
                    requests.validator != null);
        }
        committed = new StoredNodeState(config.clusterId(), storage.log(), requests, applier,
                stateMachine);
        snapshots = new SnapshotManager(node, raft, applier,
                new SnapshotContents(requests.sessions, requests.time.records(), stateMachine,
                        requests.loan),
                committed);
        leadership = new LeadershipNotifier(raft, stateMachine, requests.loan);
        upgrades = stateMachine.ability(UpgradeListener.class);
        closer = new StateMachineCloser(stateMachine);
        sampler = new MetricsSampler(config.self(), raft, node.counters.values());
        clock = clocks.monotonic();
    }

    /** Applies what is committed, within the time budget; returns how much was done. */
    public int doWork(final long nowNs) {
        int work = snapshots.doWork(nowNs);
        if (!snapshots.isRestoring()) {
            tellUpgrade();
            limit = committed.limit(raft.durableIndex());
            work += applyUpTo(lastToApply(), nowNs);
            committed.checkpoint();
            leadership.notifyChanges(applier.leaderTerm(), applier.restoredIndex());
            work += requests.date.checkDate(nowNs, applier.appliedIndex());
            work += requests.timeEntries.proposeIfDue(applier.appliedIndex());
            work += applier.endIntervalIfDue(nowNs);
        }
        raft.execution().reportHeld(applier.stateOfNext(raft.commitIndex()));
        requests.sizeLimiter.onApplied(applier.appliedIndex(), snapshots.isRestoring());
        return work;
    }

    private void tellUpgrade() {
        while (upgrades != null && toldVersion < raft.upgrade().versionAt(raft.commitIndex())) {
            final long index = raft.upgrade().index(++toldVersion);
            requests.loan.during(Loan.Call.LISTENER, () -> {
                if (toldVersion == UpgradeEntry.FIRST_VERSION) {
                    upgrades.onUpgrade(index);
                }
                upgrades.onUpgrade(toldVersion, index);
            });
        }
    }

    /**
     * Tells the state machine that this member no longer leads, as the node stops.
     *
     * @param reason collects the state machine's exception as suppressed; if null, the exception is
     *     thrown
     */
    public void stop(final Throwable reason) {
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
    public void close() {
        try (closer) {
            try {
                stop(null);
            } finally {
                snapshots.close();
            }
        }
    }

    /** Applies entries, and measures the time taken if there are any and metrics are on. */
    private int applyUpTo(final long lastIndex, final long nowNs) {
        if (!sampler.isOn() || applier.appliedIndex() >= lastIndex) {
            return applier.apply(lastIndex, nowNs);
        }
        final long beganNs = clock.nanoTime();
        final int applied = applier.apply(lastIndex, nowNs);
        if (applied > 0) {
            sampler.onApplied(clock.nanoTime() - beganNs);
        }
        return applied;
    }

    private long lastToApply() {
        return Math.min(raft.commitIndex(), limit);
    }

    /** Returns the last entry that other threads can see in the state machine's store. */
    public long visibleIndex() {
        return committed.offeredIndex();
    }

    /** Whether there is work to do at once. */
    public boolean isBusy() {
        return applier.isBehind(lastToApply()) || snapshots.isBusy();
    }

    /**
     * Tells a state machine who leads. Leadership is reported once the leader's first entry is
     * applied: all commands of earlier leaders are applied then.
     */
    private static final class LeadershipNotifier {
        private static final int UNKNOWN = -1;

        private final Raft raft;
        private final Loan loan;
        private final LeadershipListener listener;           // null if the state machine has none
        private long leadingTerm;                            // 0 unless it was told that it leads
        private long followedTerm;
        private int leaderId = UNKNOWN;                      // the leader that it was told
        private long restoredIndex;                          // of the snapshot restored last

        LeadershipNotifier(final Raft raft, final StateMachine stateMachine, final Loan loan) {
            this.loan = loan;
            this.raft = raft;
            listener = stateMachine.ability(LeadershipListener.class);
        }

        /**
         * Reports what has changed. Call it in each cycle, after entries were applied.
         *
         * @param appliedTerm the term of the last leader whose first entry is applied
         * @param restored    the index of the newest restored snapshot; after a restore the leader
         *     is reported again
         */
        void notifyChanges(final long appliedTerm, final long restored) {
            if (listener == null) {
                return;
            }
            if (restored != restoredIndex) {
                restoredIndex = restored;
                leaderId = UNKNOWN;
            }
            if (leadingTerm != 0 && !(raft.role() == Role.LEADER && raft.term() == leadingTerm)) {
                stop();
            }
            if (raft.role() == Role.LEADER) {
                if (leadingTerm == 0 && appliedTerm == raft.term()) {
                    leadingTerm = raft.term();
                    leaderId = UNKNOWN;
                    loan.during(Loan.Call.LEADING, () -> listener.onLeading(leadingTerm));
                }
            } else if (raft.leaderId() != leaderId || raft.term() != followedTerm) {
                leaderId = raft.leaderId();
                followedTerm = raft.term();
                loan.during(Loan.Call.LISTENER, () -> listener.onFollowing(leaderId, followedTerm));
            }
        }

        /**
         * Tells the state machine that this member's leadership has ended, also when the node
         * stops.
         */
        void stop() {
            if (leadingTerm != 0) {
                final long term = leadingTerm;
                leadingTerm = 0;
                loan.during(Loan.Call.LISTENER, () -> listener.onLeadingEnded(term));
            }
        }
    }

    /** Closes a state machine once, if it is a {@link CloseableStateMachine}. */
    public static final class StateMachineCloser implements AutoCloseable {
        private CloseableStateMachine machine;               // null if there is nothing to close

        public StateMachineCloser(final StateMachine stateMachine) {
            machine = stateMachine.ability(CloseableStateMachine.class);
        }

        @Override
        public void close() {
            final CloseableStateMachine open = machine;
            machine = null;
            try {
                if (open != null) {
                    open.close();
                }
            } catch (final Exception e) {
                throw new IllegalStateException("the state machine failed in close(): " + e, e);
            }
        }
    }
}
