package io.quorate.internal.raft;

import io.quorate.internal.messages.RequestVote;
import io.quorate.internal.messages.VoteRefusal;
import io.quorate.internal.messages.VoteReply;
import io.quorate.port.Outbound;
import io.quorate.raft.Configuration;
import io.quorate.raft.Role;
import io.quorate.wire.Message;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Asks the voters for their votes in one election, until each has answered, and counts them. */
final class VoteTally {
    private static final long GRANTED = 1;
    private static final long NONE = 0;
    private static final long REFUSED = -1;
    private static final int RETRIES_PER_SLOT = 40;

    final VotesAfterLoss afterLoss;
    private final RaftState state;
    private final BootstrapGuard bootstrap;
    private final RequestVote request;
    private final long[] answers = new long[MemberSlots.CAPACITY]; // by slot
    private final long[] askAtNs = new long[MemberSlots.CAPACITY];
    private final VoteRefusal[] refusals = new VoteRefusal[MemberSlots.CAPACITY]; // the newest
    private final long[] answeredNs = new long[MemberSlots.CAPACITY];
    private final boolean[] hasOtherStorage = new boolean[MemberSlots.CAPACITY];
    private long electionNumber;
    private long transferTerm;            // of the election that a leader asked this member for

    VoteTally(final RaftState state, final BootstrapGuard bootstrap) {
        this.state = state;
        this.bootstrap = bootstrap;
        afterLoss = new VotesAfterLoss(state);
        request = state.fromSelf(RequestVote.allocated());
        electionNumber = state.incarnation.firstRequestNumber();
    }

    /** Starts a pre-vote or a vote, in which only this member's own vote is granted so far. */
    void begin() {
        electionNumber++;
        bootstrap.onElection(electionNumber);
        Arrays.fill(answers, NONE);
        Arrays.fill(askAtNs, state.nowNs());
        answers[MemberSlots.SELF] = GRANTED;
        afterLoss.begin();
    }

    /** Notes that the leader has asked for the election of this term. */
    void markAsTransfer() {
        transferTerm = state.term();
    }

    boolean isTransfer() {
        return state.term() == transferTerm;
    }

    /**
     * Records a voter's answer. A voter that refuses only for a while is asked again after that
     * time.
     *
     * @param isLeaderGone whether the leader is known to have ended or resigned; the voter is about
     *                     to learn that too, and is asked again sooner
     */
    void record(final VoteReply reply, final int slot, final boolean isLeaderGone) {
        if (isStale(reply, slot)) {
            return;
        }
        refusals[slot] = reply.isGranted() ? VoteRefusal.NONE : reply.refusal();
        answeredNs[slot] = state.nowNs();
        hasOtherStorage[slot] = false;
        if (refusals[slot] == VoteRefusal.LOG_BEHIND) {
            afterLoss.onBehind();
        }
        if (reply.isGranted()) {
            answers[slot] = GRANTED;
            afterLoss.onGranted(slot, reply.mayLackEntries(), reply.isEndInDoubt());
        } else if (reply.remainingNs() > 0) {
            askAtNs[slot] = state.nowNs() + Math.min(reply.remainingNs(), isLeaderGone
                    ? state.config.electionSlotNs() / RETRIES_PER_SLOT : Long.MAX_VALUE);
        } else {
            answers[slot] = REFUSED;
        }
    }

    /** Notes for {@link #ballots} that a voter has answered from a storage that does not count. */
    void noteOtherStorage(final int id) {
        final int slot = state.membership.slots.slotOf(id);
        if (slot > MemberSlots.SELF) {
            refusals[slot] = VoteRefusal.NONE;
            answeredNs[slot] = state.nowNs();
            hasOtherStorage[slot] = true;
        }
    }

    /** Whether a reply belongs to another election, or its voter has already granted its vote. */
    private boolean isStale(final VoteReply reply, final int slot) {
        return reply.electionNumber() != electionNumber
                || reply.isPreVote() != (state.role() == Role.PRE_CANDIDATE)
                || state.role() != Role.PRE_CANDIDATE && state.role() != Role.CANDIDATE
                || reply.isGranted() && !reply.isPreVote() && reply.term() != state.term()
                || answers[slot] == GRANTED;
    }

    /**
     * Returns whether a quorum has voted for this member, and its own vote is durable. A candidate
     * with an empty log also needs an answer from every listed member.
     *
     * @param leaderlessNs for how long this member has known no leader
     */
    boolean isWon(final long leaderlessNs) {
        return quorum().reached(answers) == GRANTED && state.isHardStateDurable()
                && (state.lastIndex() > 0 || bootstrap.mayFound())
                && afterLoss.suffice(leaderlessNs);
    }

    /** Whether too many voters have refused for a quorum to remain. */
    boolean isLost() {
        return quorum().reached(answers) == REFUSED;
    }

    /** The newest answers of the other voters, perhaps to an earlier election; allocates. */
    List<Standing.Ballot> ballots() {
        final List<Standing.Ballot> ballots = new ArrayList<>();
        for (final Configuration.Member voter : state.configuration().members()) {
            final int slot = state.membership.slots.slotOf(voter.id());
            if (slot != MemberSlots.SELF && quorum().includes(slot)) {
                ballots.add(new Standing.Ballot(voter.id(), answers[slot] == GRANTED,
                        refusals[slot], state.nowNs() - answeredNs[slot],
                        Math.max(0, askAtNs[slot] - state.nowNs()), hasOtherStorage[slot]));
            }
        }
        return ballots;
    }

    private Quorum quorum() {
        return state.membership.quorum();
    }

    private boolean isUnanswered(final int slot) {
        return answers[slot] == NONE && quorum().includes(slot);
    }

    int emit(final Outbound outbound) {
        final boolean isPreVote = state.role() == Role.PRE_CANDIDATE;
        final MemberSlots slots = state.membership.slots;
        int sent = 0;
        for (int slot = 0; slot < slots.limit(); slot++) {
            if (isUnanswered(slot) && state.nowNs() - askAtNs[slot] >= 0) {
                request.term(isPreVote ? state.term() + 1 : state.term()).preVote(isPreVote)
                        .last(state.lastIndex(), LastResort.lastTermForVotes(state.log))
                        .electionNumber(electionNumber)
                        .transfer(!isPreVote && isTransfer())
                        .askedAll(!isPreVote && state.lastIndex() == 0)
                        .ordered(bootstrap.isOrdered())
                        .ofTwoVoters(state.repair.isOneOfTwoVoters())
                        .identity(state.identity());
                request.version(isPreVote ? Message.VERSION : state.upgrade.firstVersion());
                if (outbound.send(slots.idOf(slot), request)) {
                    askAtNs[slot] = state.nowNs() + state.config.heartbeatNs();
                    sent++;
                }
            }
        }
        return sent;
    }

    /**
     * Returns when the next vote request is due, or {@code timeoutNs}, the election's end, if that
     * is earlier.
     */
    long nextDueNs(final long timeoutNs) {
        long due = bootstrap.nextDueNs(timeoutNs);
        for (int slot = 0; slot < state.membership.slots.limit(); slot++) {
            if (isUnanswered(slot) && askAtNs[slot] - due < 0) {
                due = askAtNs[slot];
            }
        }
        return due;
    }
}
