package io.quorate.internal.raft;

import io.quorate.internal.messages.RequestVote;
import io.quorate.internal.messages.VoteRefusal;
import io.quorate.internal.messages.VoteReply;
import io.quorate.port.VoteStore;
import io.quorate.raft.Role;
import io.quorate.wire.Message;

/**
 * Elects the leader (§5.2), and makes every change of this member's role. A follower whose timer
 * expires becomes a candidate and asks all voters. A voter gives one vote in each term, to a
 * candidate whose log is at least as up to date as its own. A quorum of votes makes a leader.
 * <pre>
 *   FOLLOWER -- timeout --> PRE_CANDIDATE -- quorum --> CANDIDATE -- quorum --> LEADER
 *      ^                          |                        |                      |
 *      +---- a leader, a newer term, or a refusal by a quorum ---- or no quorum --+
 * </pre>
 * A pre-vote comes first (thesis §9.6), so that a member raises its term only if it can win. All
 * decisions are made here. The extensions only delay or forbid a step: {@link Candidacy}, {@link
 * LeaderStickiness}, {@link BootstrapGuard}, {@link VotesAfterLoss} and {@link Repair}.
 */
final class Election {
    final ElectionTimer timer;
    final LeaderStickiness stickiness;
    final BootstrapGuard bootstrap;
    final Candidacy candidacy;
    final Resignation resignation;
    final VoteTally tally;
    final VoteReplyQueue replies;
    private final RaftState state;
    private final Reads reads;
    private final Follower follower;
    private final Leader leader;
    private final SnapshotReceiver snapshots;

    private long leaderLosses;
    private int lostLeaderId;             // these four are the newest LeaderLoss, kept as fields
    private long lostTerm;                // so that an election allocates nothing
    private RoleChangeReason lossReason;
    private long lossSilentNs;

    Election(final RaftState state, final Reads reads, final Follower follower,
            final Leader leader, final SnapshotReceiver snapshots) {
        this.state = state;
        this.reads = reads;
        this.follower = follower;
        this.leader = leader;
        this.snapshots = snapshots;
        timer = new ElectionTimer(state);
        stickiness = new LeaderStickiness(state, timer);
        bootstrap = new BootstrapGuard(state);
        candidacy = new Candidacy(state, timer, stickiness, bootstrap, leader.stall);
        resignation = new Resignation(state);
        tally = new VoteTally(state, bootstrap);
        replies = new VoteReplyQueue(state, stickiness, bootstrap);
        if (state.membership.isVoter() && !ElectionPriority.hasOtherVoter(state)) {
            timer.expire();                           // a sole voter has no leader to wait for
        }
    }

    // ---- a follower waits for its leader --------------------------------------------------------

    /** Handles entries, a heartbeat or a snapshot part from the leader of this term. */
    void onHeartbeat(final Message message, final long promiseNs) {
        timer.onHeartbeat();
        stickiness.onPromiseRequested(promiseNs);
        bootstrap.onLeaderMessage(message);
    }

    /** Handles the notice that member {@code id} has given up the leadership of this term. */
    void onResignation(final int id) {
        if (timer.hasLeaderResigned() || state.leaderId() != id && timer.watchedLeader() != id) {
            return;
        }
        timer.onResignation(id);
        if (state.role() == Role.FOLLOWER) {
            stepDown(RoleChangeReason.LEADER_RESIGNED);
        }
    }

    /**
     * Advances the election timer and leader stickiness to the current time, taking this cycle's
     * heartbeats into account.
     */
    void runTimer() {
        stickiness.onTime(timer.hasHeartbeat());
        timer.onTime();
        if (timer.hasLeaderResigned()) {
            stickiness.end();
        }
    }

    /** Starts a pre-vote if the timer has expired and nothing stands in the way. */
    void startIfDue() {
        if (!timer.isElectionDue()) {
            return;
        }
        final Candidacy.Obstacle obstacle = candidacy.obstacle(timeoutReason());
        if (obstacle == Candidacy.Obstacle.NONE) {
            startPreVote(timeoutReason());
        } else if (!obstacle.isDelay()) {
            timer.waitForLeader();
            stickiness.end();                         // the timer has just cleared its suspicion
            stepDown(timeoutReason());
            bootstrap.begin();                        // so that it can tell what it waits for
        }
    }

    private RoleChangeReason timeoutReason() {
        if (state.leaderId() == 0) {
            return RoleChangeReason.ELECTION_TIMEOUT;
        }
        return followsEndedProcess() ? RoleChangeReason.LEADER_PROCESS_ENDED
                : RoleChangeReason.LEADER_SILENT;
    }

    private boolean followsEndedProcess() {
        return timer.isLeaderGone() && state.leaderId() != 0
                && state.leaderId() == timer.watchedLeader();
    }

    // ---- a candidate asks for votes -------------------------------------------------------------

    /** Starts an election with its pre-vote. */
    void startPreVote(final RoleChangeReason reason) {
        timer.startElection();
        stickiness.end();                             // stays ended if this election fails
        becomeCandidate(Role.PRE_CANDIDATE, reason);
        countVotes();
    }

    /**
     * Starts an election at once for a leadership transfer, despite any lease promise (thesis
     * §3.10).
     */
    void startForTransfer() {
        timer.restart();
        becomeCandidate(Role.CANDIDATE, RoleChangeReason.TRANSFER);
        tally.markAsTransfer();
    }

    /** Records a voter's answer, or adopts its newer term. */
    void onVoteReply(final VoteReply reply, final int slot) {
        bootstrap.onReply(reply, slot);
        final boolean isPreVoteForNextTerm = reply.isGranted() && reply.isPreVote()
                && reply.term() == state.term() + 1;
        if (reply.term() > state.term() && !isPreVoteForNextTerm) {
            followTerm(reply.term(), 0);
        } else {
            tally.record(reply, slot, timer.isLeaderGone() || timer.hasLeaderResigned());
        }
    }

    /**
     * Counts the votes so far. A won pre-vote starts the real vote, and a won vote makes this
     * member leader. A loss ends the candidacy, and a timeout starts a new pre-vote.
     */
    void countVotes() {
        if (!state.membership.mayLead(state.commitIndex())) {
            stepDown(RoleChangeReason.NO_LONGER_VOTER);
        } else if (bootstrap.waitsForLog()) {
            stepDown(RoleChangeReason.LOG_EXISTS);
        } else if (bootstrap.waitsForOrder()) {
            stepDown(RoleChangeReason.ELECTION_TIMEOUT);
        } else if (tally.isLost()) {
            timer.onRoundFailed();
            stepDown(RoleChangeReason.VOTES_REFUSED);
        } else if (tally.isWon(timer.leaderlessNs()) && state.role() == Role.PRE_CANDIDATE) {
            timer.startElectionRound();
            becomeCandidate(Role.CANDIDATE, RoleChangeReason.VOTES_GRANTED);
        } else if (tally.isWon(timer.leaderlessNs())) {
            becomeLeader();
        } else if (timer.isElectionDue() && !state.isHardStateDurable()) {
            timer.startElectionRound();               // it has asked nobody yet
        } else if (timer.isElectionDue()) {
            timer.onRoundFailed();
            timer.startElection();
            becomeCandidate(Role.PRE_CANDIDATE, RoleChangeReason.ELECTION_TIMEOUT);
        }
    }

    // ---- a voter answers ------------------------------------------------------------------------

    /** Answers a vote request. A voter that still has a leader refuses, and keeps its term. */
    void onRequestVote(final RequestVote request, final int slot) {
        final boolean isTransfer = request.isTransfer() && !request.isPreVote();
        if (request.isForRepair()) {
            replies.add(request, slot,
                    state.repair.canRestore(request) ? VoteRefusal.CAN_RESTORE
                            : VoteRefusal.ONLY_ASKED);
        } else if (request.isInquiry()) {
            replies.add(request, slot, bootstrap.answerInquiry(request));
        } else if (!isTransfer && stickiness.remainingNs() > 0) {
            replies.add(request, slot, stickiness.refusal());
        } else {
            replies.add(request, slot, vote(request));
        }
    }

    /** Returns why the vote is refused; {@link VoteRefusal#NONE} if it is granted. */
    private VoteRefusal vote(final RequestVote request) {
        if (!request.isPreVote() && request.term() > state.term()) {
            followTerm(request.term(), 0);
            stickiness.end();                         // or a repeated request would be refused
        }
        final VoteRefusal refusal = refusal(request);
        if (refusal == VoteRefusal.NONE && request.isPreVote()) {
            yieldTo(request.from());
        } else if (refusal == VoteRefusal.NONE) {
            timer.restart();
            if (state.votedFor() != request.from()) { // a write for each repetition would keep
                state.voteFor(request.from());        // the answer of a slow disk back for ever
            }
            if (request.isOrdered()) {
                bootstrap.onVotedByOrder();
            }
        }
        return refusal;
    }

    private VoteRefusal refusal(final RequestVote request) {
        if (!state.repair.allowsVote(request)) {
            return VoteRefusal.REPAIRING;
        }
        if (!state.membership.hasBeenMember() && !state.repair.isUnderWay()) {
            return VoteRefusal.NOT_NAMED;
        }
        final boolean isFounding = request.lastIndex() == 0 && state.lastIndex() == 0;
        if (isFounding) {
            bootstrap.begin();
        }
        if (isFounding && bootstrap.knowsLog(request.isOrdered())) {
            return VoteRefusal.ANOTHER_HAS_LOG;
        }
        if (bootstrap.withholdsVote(request) && !state.repair.isUnderWay()) {
            return VoteRefusal.WAITS_FOR_ORDER;
        }
        if (!isVoteFree(request)) {
            return VoteRefusal.VOTED;
        }
        if (!state.log.isUpToDate(request.lastIndex(), request.lastTerm())
                && !state.repair.yieldsTo(request)) {
            return VoteRefusal.LOG_BEHIND;
        }
        // Older builds ask for votes without the answers of all.
        return isFounding && !request.isPreVote() && !request.hasAskedAll()
                ? VoteRefusal.ASKS_FIRST : VoteRefusal.NONE;
    }

    /**
     * Returns whether this member can still vote for the candidate in the requested term (§5.2).
     * For a pre-vote in a newer term it always can.
     */
    private boolean isVoteFree(final RequestVote request) {
        if (request.isPreVote() && request.term() > state.term()) {
            return true;
        }
        final boolean isFree = state.votedFor() == VoteStore.NOBODY
                || state.votedFor() == request.from();
        return request.term() == state.term() && isFree && state.leaderId() == 0;
    }

    /**
     * Lets a member go first that has just got this one's pre-vote, while the members take turns.
     * That avoids a split vote, and loses no time to a log: the other's is at least as new. Of two
     * pre-candidates, the preferred one goes on.
     */
    private void yieldTo(final int otherId) {
        if (!timer.mayYieldTo(otherId)) {
            return;
        }
        if (state.role() == Role.FOLLOWER) {
            timer.yieldTurn();
        } else if (state.role() == Role.PRE_CANDIDATE
                && ElectionPriority.isPreferred(state.configuration(), otherId, state.id)) {
            timer.yieldTurn();
            stepDown(RoleChangeReason.YIELDED);
        }
    }

    // ---- roles ----------------------------------------------------------------------------------

    /**
     * Makes this member a follower, because a message shows a newer term or this term's leader.
     *
     * @param term     this term or a newer one, which is adopted
     * @param leaderId the leader; 0 while none is known
     */
    void followTerm(final long term, final int leaderId) {
        becomeFollower(term, leaderId,
                term > state.term() ? newerTermReason() : RoleChangeReason.LEADER_FOUND);
    }

    /** Names the cause of a newer term, if this member was expecting one. */
    private RoleChangeReason newerTermReason() {
        if (leader.transfer.hasAskedTarget()) {
            return RoleChangeReason.TRANSFER;
        }
        return followsEndedProcess() ? RoleChangeReason.LEADER_PROCESS_ENDED
                : RoleChangeReason.NEWER_TERM;
    }

    /** Makes this leader a follower, and lets the others know. */
    void resign(final RoleChangeReason reason) {
        stepDown(reason);
        resignation.begin();
    }

    /** Makes this member a follower that knows no leader, in the same term. */
    void stepDown(final RoleChangeReason reason) {
        becomeFollower(state.term(), 0, reason);
    }

    private void becomeFollower(final long term, final int leaderId,
            final RoleChangeReason reason) {
        if (state.role() == Role.LEADER) {
            timer.restart();
            leader.onSteppedDown();
        }
        changeRole(Role.FOLLOWER, leaderId, reason);
        reads.onLeadershipChange();
        if (term > state.term()) {
            timer.forgetLeader();
            state.startTerm(term, VoteStore.NOBODY);
        }
        follower.begin();
    }

    /** Starts a pre-vote in this term, or a vote in the next one. The member votes for itself. */
    private void becomeCandidate(final Role next, final RoleChangeReason reason) {
        changeRole(next, 0, reason);
        reads.onLeadershipChange();
        if (next == Role.CANDIDATE) {
            state.startTerm(state.term() + 1, state.id);
            state.upgrade.onElection();
            if (bootstrap.isOrdered()) {
                bootstrap.onVotedByOrder();
            }
        }
        tally.begin();
    }

    /** Makes this member the leader. If unhealthy or of priority 0, it hands over at once. */
    private void becomeLeader() {
        timer.onElected();
        state.checkInvariants();                      // of the messages received as a candidate
        changeRole(Role.LEADER, state.id, RoleChangeReason.VOTES_GRANTED);
        snapshots.abandon();
        reads.onLeadershipChange();
        leader.begin(state.nowNs(), !tally.isTransfer() && ElectionPriority.isLastResort(state),
                tally.afterLoss.beginHistory());
    }

    /** Sets the role. That ends any leadership known so far, so call it before the term changes. */
    private void changeRole(final Role role, final int leaderId, final RoleChangeReason reason) {
        if (state.leaderId() != 0) {
            leaderLosses++;
            lostLeaderId = state.leaderId();
            lostTerm = state.term();
            lossReason = reason;
            lossSilentNs =
                    lostLeaderId == state.id ? 0 : state.nowNs() - timer.lastLeaderMessageNs();
        }
        state.changeRole(role, leaderId, reason);
    }

    long leaderLosses() {
        return leaderLosses;
    }

    LeaderLoss lastLeaderLoss() {
        return leaderLosses == 0 ? null
                : new LeaderLoss(lostLeaderId, lostTerm, lossReason, lossSilentNs);
    }
}
