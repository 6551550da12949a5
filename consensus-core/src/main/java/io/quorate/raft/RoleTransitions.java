package io.quorate.raft;

import io.quorate.port.VoteStore;

/** Changes a member's role (§5.2) and resets the parts that depend on it. */
final class RoleTransitions {
    private final RaftState state;
    private final Invariants invariants;
    private final ElectionTimer electionTimer;
    private final Reads reads;
    private final Follower follower;
    private final Leader leader;
    private final SnapshotReceiver receiver;

    RoleTransitions(final RaftState state, final Invariants invariants,
            final ElectionTimer electionTimer, final Reads reads, final Follower follower,
            final Leader leader, final SnapshotReceiver receiver) {
        this.state = state;
        this.invariants = invariants;
        this.electionTimer = electionTimer;
        this.reads = reads;
        this.follower = follower;
        this.leader = leader;
        this.receiver = receiver;
    }

    /**
     * Follows a leader.
     *
     * @param term     this term or a newer one, which is adopted
     * @param leaderId the leader; 0 while none is known
     */
    void becomeFollower(final long term, final int leaderId) {
        if (state.role() == Role.LEADER) {
            electionTimer.restart();
            leader.onSteppedDown();
        }
        state.changeRole(Role.FOLLOWER, leaderId);
        reads.onLeadershipChange();
        if (term > state.term()) {
            electionTimer.forgetLeader();
            state.startTerm(term, VoteStore.NOBODY);
        }
        follower.begin();
    }

    /** Starts a pre-vote in this term, or an election in the next one with a vote for itself. */
    void becomeCandidate(final Role next) {
        state.changeRole(next, 0);
        reads.onLeadershipChange();
        if (next == Role.CANDIDATE) {
            state.startTerm(state.term() + 1, state.id());
            state.upgrade().onElection();
        }
    }

    /**
     * Leads this term, in which a quorum has elected it.
     *
     * @param isInterim whether it was elected as a last resort and is to hand over
     */
    void becomeLeader(final boolean isInterim) {
        invariants.check(state);          // of the messages that it received as a candidate
        state.changeRole(Role.LEADER, state.id());
        receiver.abandon();
        reads.onLeadershipChange();
        leader.begin(state.nowNs(), isInterim);
    }
}
