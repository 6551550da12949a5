package io.quorate.raft;

import io.quorate.port.Outbound;
import io.quorate.wire.RequestVote;
import io.quorate.wire.VoteRefusal;
import io.quorate.wire.VoteReply;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Runs this member's elections (§5.2). Each starts with a pre-vote (thesis §9.6): only when a
 * quorum would grant its vote does the member raise its term and ask for real votes.
 *
 * <p>Priority and health delay an election but never prevent one for good. A member of priority 0
 * starts one when there has been no leader for {@value #LAST_RESORT_TIMEOUTS} election timeouts,
 * because the newest entries may be in its log alone. An unhealthy member does once the node calls
 * it {@link Fitness#NEEDED}. Both hand leadership over at once, see {@link PreferredLeader}.
 */
final class Candidate {
    private static final long GRANTED = 1;
    private static final long NONE = 0;
    private static final long REFUSED = -1;
    private static final int RETRIES_PER_SLOT = 40;
    private static final int LAST_RESORT_TIMEOUTS = 3;     // as health.stand-after by default

    private final RaftState state;
    private final ElectionTimer electionTimer;
    private final RoleTransitions roles;
    private final VoteResponder votes;
    private final RequestVote request;
    private final BootstrapGuard bootstrap;
    private final long retryNs;
    private final long quickRetryNs;      // while others are about to learn that the leader is gone
    private final long priorityDelayNs;   // long enough for a preferred member to start first
    private final long lastResortNs;      // without a leader, until members of priority 0 start too
    private final long[] answers = new long[MemberSlots.CAPACITY]; // by slot
    private final long[] askAtNs = new long[MemberSlots.CAPACITY];
    private final VoteRefusal[] refusals = new VoteRefusal[MemberSlots.CAPACITY]; // the newest
    private final long[] answeredNs = new long[MemberSlots.CAPACITY];
    private long electionNumber;
    private long transferTerm;            // of the election that a leader asked this member for

    Candidate(final RaftState state, final RaftConfig config, final ElectionTimer electionTimer,
            final RoleTransitions roles, final VoteResponder votes, final BootstrapGuard bootstrap,
            final RequestVote request) {
        this.state = state;
        this.electionTimer = electionTimer;
        this.roles = roles;
        this.votes = votes;
        this.bootstrap = bootstrap;
        this.request = request;
        retryNs = config.heartbeatNs();
        quickRetryNs = config.electionSlotNs() / RETRIES_PER_SLOT;
        priorityDelayNs = config.electionTimeoutNsMax() - config.electionTimeoutNsMin() + retryNs;
        lastResortNs = LAST_RESORT_TIMEOUTS * config.electionTimeoutNsMax();
        electionNumber = state.incarnation().firstRequestNumber();
    }

    /** Starts a pre-vote if the election timer has expired and no promise forbids it (§6.4.1t). */
    void startElectionIfDue(final long nowNs) {
        if (!electionTimer.isElectionDue()) {
            return;
        }
        if (mayLead() && mayStartElection() && nowNs - electionDueNs() < 0) {
            return;
        }
        if (mayLead() && votes.promiseLeftNs(nowNs) <= -electionTimer.rankDelayNs()
                && mayStartElection()) {
            startElection(nowNs);
        } else if (!state.membership().mayLead(state.commitIndex()) || !mayStartElection()) {
            electionTimer.waitForLeader(nowNs);
            votes.endStickiness(nowNs);               // the timer has just cleared its suspicion
            roles.becomeFollower(state.term(), 0);
            bootstrap.begin();                        // so that it can tell what it waits for
        }
    }

    /** Starts a pre-vote on an operator's order, unless a promise forbids it. */
    void startElectionNow() {
        if (votes.promiseLeftNs(state.nowNs()) <= 0) {
            startElection(state.nowNs());
        }
    }

    private void startElection(final long nowNs) {
        electionTimer.startElection(nowNs);
        votes.endStickiness(nowNs);                   // stays ended if this election fails
        begin(Role.PRE_CANDIDATE);
        continueElection(nowNs);
    }

    /** When this member starts an election if no leader appears; preferred members come first. */
    long electionDueNs() {
        return electionTimer.isLeaderGone() ? electionTimer.deadlineNs()
                : electionTimer.deadlineNs()
                        + ElectionPriority.delayNs(state.configuration(), state.id(),
                                priorityDelayNs);
    }

    /** Whether this member is a voter, with the storage that the cluster knows. */
    boolean mayLead() {
        return state.membership().mayLead(state.commitIndex()) && !state.isDisplaced();
    }

    /** Whether log, priority and health allow an election now. */
    private boolean mayStartElection() {
        if (bootstrap.waitsForLog()) {
            return false;
        }
        final Configuration configuration = state.configuration();
        final boolean isHealthy = state.fitness() != Fitness.UNFIT
                || !ElectionPriority.hasOtherVoter(configuration, state.id());
        return isHealthy && (ElectionPriority.mayStartElection(configuration, state.id())
                || electionTimer.leaderlessNs() >= lastResortNs);
    }

    /**
     * Whether this member wins only as a last resort, so that it is to hand leadership over at
     * once. It is not if the previous leader has chosen it.
     */
    private boolean isInterim() {
        final Configuration configuration = state.configuration();
        return state.term() != transferTerm
                && ElectionPriority.hasOtherVoter(configuration, state.id())
                && (state.fitness() != Fitness.FIT
                        || !ElectionPriority.mayStartElection(configuration, state.id()));
    }

    /** Acts on the votes so far: goes on to the real vote, leads, gives up, or starts again. */
    void continueElection(final long nowNs) {
        final boolean isPreVote = state.role() == Role.PRE_CANDIDATE;
        if (!state.membership().mayLead(state.commitIndex())) {
            roles.becomeFollower(state.term(), 0);    // an installed snapshot has removed it
        } else if (bootstrap.waitsForLog()) {
            roles.becomeFollower(state.term(), 0);
        } else if (hasWon() && isPreVote) {
            electionTimer.startElectionRound(nowNs);
            begin(Role.CANDIDATE);
        } else if (hasWon()) {
            electionTimer.onElected();
            roles.becomeLeader(isInterim());
        } else if (hasLost()) {
            roles.becomeFollower(state.term(), 0);
        } else {
            restartElectionIfDue(nowNs);
        }
    }

    private void restartElectionIfDue(final long nowNs) {
        if (electionTimer.isElectionDue()) {
            electionTimer.startElection(nowNs);
            begin(Role.PRE_CANDIDATE);
        }
    }

    /**
     * Starts a real election at once, without a pre-vote and whatever was promised: the leader is
     * transferring its leadership to this member (thesis §3.10).
     */
    void startTransferElection() {
        electionTimer.restart();
        begin(Role.CANDIDATE);
        transferTerm = state.term();
    }

    /** Starts a pre-vote or a vote with only this member's own vote granted. */
    private void begin(final Role next) {
        roles.becomeCandidate(next);
        electionNumber++;
        bootstrap.onElection(electionNumber);
        Arrays.fill(answers, NONE);
        Arrays.fill(askAtNs, state.nowNs());
        answers[MemberSlots.SELF] = GRANTED;
    }

    /** Records another voter's answer. */
    void onVoteReply(final VoteReply reply, final int slot) {
        if (isStale(reply, slot)) {
            return;
        }
        refusals[slot] = reply.isGranted() ? VoteRefusal.NONE : reply.refusal();
        answeredNs[slot] = state.nowNs();
        if (reply.isGranted()) {
            answers[slot] = GRANTED;
        } else if (reply.remainingNs() > 0) {
            askAtNs[slot] = state.nowNs() + retryAfterNs(reply.remainingNs());
        } else {
            answers[slot] = REFUSED;
        }
    }

    /** Waits until the voter's refusal ends; less if it will soon learn that the leader is gone. */
    private long retryAfterNs(final long remainingNs) {
        return electionTimer.isLeaderGone() ? Math.min(remainingNs, quickRetryNs) : remainingNs;
    }

    /** Whether a reply belongs to another election, or comes from a voter that has granted. */
    private boolean isStale(final VoteReply reply, final int slot) {
        return reply.electionNumber() != electionNumber
                || reply.isPreVote() != (state.role() == Role.PRE_CANDIDATE)
                || state.role() != Role.PRE_CANDIDATE && state.role() != Role.CANDIDATE
                || reply.isGranted() && !reply.isPreVote() && reply.term() != state.term()
                || answers[slot] == GRANTED;
    }

    /**
     * Whether a quorum has granted its votes; this member's own counts once it is durable. With an
     * empty log it needs the answers of all listed members, too.
     */
    private boolean hasWon() {
        return quorum().reached(answers) == GRANTED && state.isHardStateDurable()
                && (state.lastIndex() > 0 || bootstrap.mayFound());
    }

    /** Whether so many have refused that no quorum is left. */
    private boolean hasLost() {
        return quorum().reached(answers) == REFUSED;
    }

    /** The newest answers of the other voters, perhaps to an earlier election; allocates. */
    List<Standing.Ballot> ballots() {
        final List<Standing.Ballot> ballots = new ArrayList<>();
        for (final Configuration.Member voter : state.configuration().members()) {
            final int slot = state.membership().slots().slotOf(voter.id());
            if (slot != MemberSlots.SELF && quorum().includes(slot)) {
                ballots.add(new Standing.Ballot(voter.id(), answers[slot] == GRANTED,
                        refusals[slot], state.nowNs() - answeredNs[slot],
                        Math.max(0, askAtNs[slot] - state.nowNs())));
            }
        }
        return ballots;
    }

    private Quorum quorum() {
        return state.membership().quorum();
    }

    private boolean isUnanswered(final int slot) {
        return answers[slot] == NONE && quorum().includes(slot);
    }

    int emit(final Outbound outbound) {
        final boolean isPreVote = state.role() == Role.PRE_CANDIDATE;
        final MemberSlots slots = state.membership().slots();
        int sent = 0;
        for (int slot = 0; slot < slots.limit(); slot++) {
            if (isUnanswered(slot) && state.nowNs() - askAtNs[slot] >= 0) {
                request.term(isPreVote ? state.term() + 1 : state.term()).preVote(isPreVote)
                        .last(state.lastIndex(), state.log().lastTerm())
                        .electionNumber(electionNumber)
                        .transfer(!isPreVote && state.term() == transferTerm)
                        .askedAll(!isPreVote && state.lastIndex() == 0)
                        .ordered(bootstrap.isOrdered())
                        .identity(state.identity());
                request.upgraded(!isPreVote && state.upgrade().isFounding());
                if (outbound.send(slots.idOf(slot), request)) {
                    askAtNs[slot] = state.nowNs() + retryNs;
                    sent++;
                }
            }
        }
        return sent;
    }

    /** When the next request is due, at the latest when this election times out. */
    long nextDueNs(final long timeoutNs) {
        long due = bootstrap.nextDueNs(timeoutNs);
        for (int slot = 0; slot < state.membership().slots().limit(); slot++) {
            if (isUnanswered(slot) && askAtNs[slot] - due < 0) {
                due = askAtNs[slot];
            }
        }
        return due;
    }
}
