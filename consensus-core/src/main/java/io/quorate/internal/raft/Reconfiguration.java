package io.quorate.internal.raft;

import io.quorate.raft.ChangeState;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.Refusal;
import io.quorate.raft.TransferOutcome;
import java.util.List;
import java.util.Set;

/**
 * Changes the members of the cluster by joint consensus (§6, thesis §4), while this member leads.
 * Each step is one configuration entry, appended only after the previous one and an entry of this
 * leader's own term are committed.
 * <pre>
 *   learners added ---- new voters caught up ----> joint ----> new      CATCHING_UP, JOINT, DONE
 *       \---- not in time, or too few voters alive: the learners stay                   ABORTED
 * </pre>
 * A new leader completes a joint configuration that it finds. A leader that the new configuration
 * removes goes on leading, without counting itself, until that configuration is committed.
 */
final class Reconfiguration {
    private final RaftState state;
    private final ProgressTracker tracker;
    private final LeaderLease lease;
    private final LeadershipTransfer transfer;
    private final long timeoutNs;
    private boolean isBindingDue;                 // a storage identity is not in the log yet
    private ChangeState changeState = ChangeState.NONE;
    private MembershipChange requested;           // null while no change is under way
    private long beganAtIndex;
    private boolean hasHandedOver;                // leadership, being no voter any more
    private List<LearnerCatchUp> catchUps = List.of();
    private long caughtUpNs;                      // when the last new voter had caught up

    Reconfiguration(final RaftState state, final ProgressTracker tracker,
            final LeaderLease lease, final LeadershipTransfer transfer) {
        this.state = state;
        this.tracker = tracker;
        this.lease = lease;
        this.transfer = transfer;
        timeoutNs = state.config.electionTimeoutNsMin();
    }

    /** Starts a new term as leader, with no change under way. */
    void begin() {
        isBindingDue = true;
        changeState = ChangeState.NONE;
        requested = null;
        hasHandedOver = false;
    }

    /** Marks a change under way as lost, as this member no longer leads. */
    void onSteppedDown() {
        if (requested != null) {
            finish(ChangeState.LOST);
        }
    }

    /**
     * Notes that a member has reported its storage identity. A new identity is written to the log
     * later.
     */
    void onIdentity(final boolean isNew) {
        isBindingDue |= isNew;
    }

    ChangeState changeState() {
        return changeState;
    }

    /**
     * Starts a change of members.
     *
     * @return the index of the configuration that it starts with, or a {@link Refusal}
     */
    long begin(final MembershipChange change, final long nowNs) {
        final long refusal = refusal(change, nowNs);
        if (refusal < 0) {
            return refusal;
        }
        final Configuration current = state.configuration();
        final Set<Integer> newVoters = change.newVoters(current);
        final Configuration withLearners = change.withLearners(current);
        if (!withLearners.equals(current) && !append(withLearners)) {
            return Raft.BACK_PRESSURED;
        }
        requested = change;
        isBindingDue = true;              // a member that was removed and added again has a new one
        changeState = ChangeState.CATCHING_UP;
        beganAtIndex = state.lastIndex();
        caughtUpNs = nowNs;
        catchUps = newVoters.stream().map(id ->
                new LearnerCatchUp(tracker.progress(id), beganAtIndex, nowNs, timeoutNs)).toList();
        return state.membership.index();
    }

    private long refusal(final MembershipChange change, final long nowNs) {
        final Configuration current = state.configuration();
        if (requested != null || state.membership.isChanging(state.commitIndex())
                || !state.membership.isVoter()) {
            return Refusal.CHANGE_IN_FLIGHT;
        }
        if (transfer.outcome() == TransferOutcome.UNDER_WAY) {
            return Refusal.TRANSFER_IN_FLIGHT;
        }
        if (!state.hasCommittedInTerm() || !state.isConfigurationCommitted()) {
            return Raft.BACK_PRESSURED;                   // thesis §4.1 as amended in 2015
        }
        if (!state.membership.isUnchangedSince(change.configurationIndex())) {
            return Refusal.STALE_CONFIGURATION;
        }
        if (change.members().stream().noneMatch(wanted ->
                wanted.role() == MemberRole.VOTER && wanted.priority() > 0)) {
            return Refusal.NO_VOTER_WITH_PRIORITY;        // RaftConfig checks the same at start
        }
        final long all = current.members().stream().map(Configuration.Member::id)
                .filter(id -> change.members().stream().noneMatch(w -> w.id() == id)).count()
                + change.members().size();
        if (all > Configuration.MEMBERS_MAX) {
            return Refusal.TOO_MANY_MEMBERS;
        }
        final Configuration next = change.joint(change.withLearners(current));
        final boolean hasLeader = next.members().stream().anyMatch(member ->
                member.after() == MemberRole.VOTER && !state.comparison.isSilenced(member.id()));
        return hasLeader && keepsQuorum(next, change.newVoters(current), 0, nowNs) ? 0
                : Refusal.QUORUM_LOST;
    }

    /**
     * Whether a majority of the next voters is alive and up to date.
     *
     * @param trusted   members that are assumed to be alive
     * @param heldIndex the last entry that the others must have on disk
     */
    private boolean keepsQuorum(final Configuration next, final Set<Integer> trusted,
            final long heldIndex, final long nowNs) {
        int voters = 0;
        int alive = 0;
        for (final Configuration.Member member : next.members()) {
            if (member.after() == MemberRole.VOTER) {
                voters++;
                alive += member.id() == state.id || trusted.contains(member.id())
                        || isAlive(tracker.progress(member.id()), heldIndex, nowNs) ? 1 : 0;
            }
        }
        return alive > voters / 2;
    }

    private boolean isAlive(final ReplicationProgress peer, final long heldIndex,
            final long nowNs) {
        return nowNs - peer.contactNs() <= timeoutNs && peer.matchIndex() >= heldIndex;
    }

    /**
     * Takes the next step of a change. Call it only while the newest configuration is committed.
     *
     * @return false if this leader is no voter any more and must step down
     */
    boolean onTime(final long nowNs, final boolean isNewRound) {
        final Configuration current = state.configuration();
        if (current.isJoint()) {
            append(current.afterChange());
        } else if (isBindingDue && isNewRound && bindIdentities(current)) {
            return true;                                  // this entry has to be committed first
        } else if (changeState == ChangeState.CATCHING_UP) {
            catchUp(current, nowNs);
        } else if (requested != null) {
            finish(ChangeState.DONE);
        } else if (!state.membership.isVoter()) {
            return handOverLeadership();                  // thesis §4.2.2
        }
        return true;
    }

    /** Transfers leadership to the best voter; false if there is none, or the transfer is over. */
    private boolean handOverLeadership() {
        final boolean isBegun = !hasHandedOver && transfer.begin(0, tracker.peers()) > 0;
        hasHandedOver = true;
        return isBegun || transfer.outcome() == TransferOutcome.UNDER_WAY;
    }

    /** Appends a configuration with newly reported storage identities; false if it appends none. */
    private boolean bindIdentities(final Configuration current) {
        final Configuration bound = current.bindIdentities(id -> id == state.id
                ? state.identity() : tracker.progress((int) id).identity());
        isBindingDue = !bound.equals(current) || !current.isClusterIdentityCommitted();
        return isBindingDue && append(bound);
    }

    private void catchUp(final Configuration current, final long nowNs) {
        boolean isReady = true;
        for (final LearnerCatchUp catchUp : catchUps) {
            catchUp.onTime(state.lastIndex(), nowNs);
            catchUp.onApplied(state.appliedIndex, nowNs);
            if (catchUp.hasFailed(nowNs)) {
                finish(ChangeState.ABORTED);
                return;
            }
            isReady &= catchUp.isReady(nowNs);
        }
        if (isReady && areNewVotersBound(current)) {
            enterJoint(requested.joint(current), nowNs);
        } else {
            caughtUpNs = nowNs;
        }
    }

    /** Whether the log has the storage identity of every new voter. */
    private boolean areNewVotersBound(final Configuration current) {
        return current.members().stream()
                .filter(m -> requested.newVoters(current).contains(m.id()))
                .allMatch(member -> member.identity() != Configuration.UNBOUND);
    }

    /** Appends the joint configuration once most new voters have caught up, or times out. */
    private void enterJoint(final Configuration next, final long nowNs) {
        if (!next.isJoint()) {
            finish(ChangeState.DONE);
        } else if (keepsQuorum(next, Set.of(), beganAtIndex, nowNs)) {
            changeState = append(next) ? ChangeState.JOINT : changeState;
        } else if (nowNs - caughtUpNs > timeoutNs) {
            finish(ChangeState.ABORTED);
        }
    }

    private void finish(final ChangeState result) {
        changeState = result;
        requested = null;
        catchUps = List.of();
    }

    /** Appends a configuration, which takes effect at once; false if the log has no room yet. */
    private boolean append(final Configuration next) {
        Invariants.require(state.hasCommittedInTerm() && state.isConfigurationCommitted(),
                "a configuration before the last one is committed (thesis §4.1)", state);
        final Configuration before = state.configuration();
        if (!state.log.append(state.term(),
                withClusterIdentity(next, before.clusterIdentity()).inHistoryOf(before))) {
            return false;
        }
        tracker.update(before, lease.rounds.newest() + 1, state.nowNs());
        return true;
    }

    /** Copies the cluster's identity into a configuration, or draws one if there is none yet. */
    private Configuration withClusterIdentity(final Configuration next, final long identity) {
        return identity == ClusterIdentity.UNKNOWN
                ? next.withClusterIdentity(state.incarnation.newClusterIdentity(), false)
                : next.withClusterIdentity(identity, true);
    }

    /**
     * Decides when a new member is up to date enough to become a voter (thesis §4.2.1). A round
     * replicates what was in the leader's log at its start. The member is ready after a round that
     * took less than the shortest election timeout: commits would then stall no longer than that.
     *
     * <p>A member that restores a snapshot makes progress for as long as it is heard. Its rounds
     * begin when it has restored it, because its state machine may keep it from answering until
     * then.
     *
     * <p>It must also have applied what the leader had applied a moment ago. It may take any time
     * for that, as long as it keeps gaining on the leader.
     */
    private static final class LearnerCatchUp {
        private static final int ROUNDS_MAX = 10;
        /**
         * Election timeouts that a member has for its first progress, as connections may be missing
         * yet.
         */
        private static final int TIMEOUTS_TO_COME_UP = 10;
        /**
         * Election timeouts without progress while it loads a snapshot: its disk may stall, and so
         * may one call of its state machine. A minute by default. Sending to a dead member ends
         * sooner.
         */
        private static final int TIMEOUTS_TO_LOAD = 120;

        private final ReplicationProgress member;
        private final long timeoutNs;
        private long goalIndex;
        private long roundBeganNs;
        private long progressNs;
        private long matchIndex;
        private long snapshotBytes;       // written there, if it receives a snapshot
        private boolean isLoading;        // it receives or restores a snapshot
        private int rounds;
        private boolean wasFast;
        private long appliedGoal = Long.MAX_VALUE;       // the leader's, at goalNs
        private long goalNs;
        private boolean hasApplied;
        private long smallestLag = Long.MAX_VALUE;
        private long gainedNs;

        LearnerCatchUp(final ReplicationProgress member, final long lastIndex, final long nowNs,
                final long timeoutNs) {
            this.member = member;
            this.timeoutNs = timeoutNs;
            goalIndex = lastIndex;
            roundBeganNs = nowNs;
            progressNs = nowNs;
            goalNs = nowNs - timeoutNs;
            gainedNs = nowNs;
            matchIndex = member.matchIndex();
        }

        /** Records the member's progress; the leader's log ends at {@code lastIndex}. */
        void onTime(final long lastIndex, final long nowNs) {
            final long match = member.matchIndex();
            final long bytes = member.snapshotTransfer.written();
            final boolean isLoadingNow =
                    member.isRestoring() || member.state() == ReplicationProgress.State.SNAPSHOT;
            if (match > matchIndex || bytes != snapshotBytes || isLoadingNow != isLoading
                    || (match >= lastIndex || member.isRestoring()) && isHeard(nowNs)) {
                progressNs = nowNs;
            }
            matchIndex = match;
            snapshotBytes = bytes;
            isLoading = isLoadingNow;
            if (member.isRestoring()) {
                wasFast = false;
                beginRound(lastIndex, nowNs);
            } else if (match >= goalIndex && !wasFast) {
                wasFast = nowNs - roundBeganNs < timeoutNs;
                rounds++;
                beginRound(lastIndex, nowNs);
            }
        }

        /** Compares what the member has applied with what the leader has. */
        void onApplied(final long ofLeader, final long nowNs) {
            final long lag = ofLeader - member.appliedIndex();
            if (nowNs - goalNs >= timeoutNs) {
                appliedGoal = ofLeader;
                goalNs = nowNs;
            }
            hasApplied = member.appliedIndex() >= appliedGoal;
            if (lag < smallestLag || hasApplied || !wasFast) {
                smallestLag = lag;
                gainedNs = nowNs;
            }
        }

        private void beginRound(final long lastIndex, final long nowNs) {
            goalIndex = lastIndex;
            roundBeganNs = nowNs;
        }

        /**
         * Whether the learner is alive, its last catch-up round was fast, and its storage is known.
         */
        boolean isReady(final long nowNs) {
            return wasFast && hasApplied && isHeard(nowNs)
                    && member.identity() != Configuration.UNBOUND;
        }

        /** Whether the member has used up its rounds, or made no progress for too long. */
        boolean hasFailed(final long nowNs) {
            final boolean hasBegun = matchIndex > 0 || snapshotBytes > 0;
            final int timeouts = isLoading ? TIMEOUTS_TO_LOAD : hasBegun ? 1 : TIMEOUTS_TO_COME_UP;
            return !wasFast && rounds >= ROUNDS_MAX || nowNs - progressNs > timeouts * timeoutNs
                    || nowNs - gainedNs > TIMEOUTS_TO_LOAD * timeoutNs;
        }

        private boolean isHeard(final long nowNs) {
            return nowNs - member.contactNs() <= timeoutNs;
        }
    }
}
