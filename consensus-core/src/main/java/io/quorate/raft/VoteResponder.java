package io.quorate.raft;

import io.quorate.port.Outbound;
import io.quorate.port.VoteStore;
import io.quorate.wire.RequestVote;
import io.quorate.wire.VoteRefusal;
import io.quorate.wire.VoteReply;
import java.util.Arrays;

/**
 * Grants or refuses votes (§5.2). After a message from a leader, this member refuses all other
 * candidates for a while, for two reasons (thesis §4.2.3, §6.4.1):
 * <pre>
 *   message ----- stickiness: the shortest election timeout -----| ends early on own suspicion
 *           ----- promise: as long as the leader asked for ------| always kept, after a restart too
 * </pre>
 */
final class VoteResponder {
    private final RaftState state;
    private final ElectionTimer electionTimer;
    private final RoleTransitions roles;
    private final BootstrapGuard bootstrap;
    private final VoteReply reply;
    private final long stickinessNs;
    private final int[] replyTo = new int[MemberSlots.CAPACITY];       // ids, by slot; 0 for none
    private final boolean[] isPreVote = new boolean[MemberSlots.CAPACITY];
    private final VoteRefusal[] refusals = new VoteRefusal[MemberSlots.CAPACITY]; // NONE: granted
    private final long[] electionNumbers = new long[MemberSlots.CAPACITY];
    private long replyTerm;                                            // of all queued replies
    private long stickyUntilNs;
    private long promisedUntilNs;

    /** After a restart, the longest promise ever given counts again in full. */
    VoteResponder(final RaftState state, final RaftConfig config,
            final ElectionTimer electionTimer, final RoleTransitions roles,
            final BootstrapGuard bootstrap, final VoteReply reply) {
        this.state = state;
        this.electionTimer = electionTimer;
        this.roles = roles;
        this.bootstrap = bootstrap;
        this.reply = reply;
        stickinessNs = config.electionTimeoutNsMin();
        promisedUntilNs = state.nowNs() + state.promiseNs();
        stickyUntilNs = state.nowNs();
    }

    /** Extends stickiness and promise after a message from the leader of this term. */
    void onHeartbeat(final long nowNs, final long requestedPromiseNs) {
        stickyUntilNs = nowNs + stickinessNs;
        if (requestedPromiseNs > state.promiseNs()) {
            state.extendPromise(requestedPromiseNs);
        }
        promisedUntilNs = laterOf(promisedUntilNs, nowNs + requestedPromiseNs);
    }

    /** Ends the stickiness: this member suspects its leader, so others may have its vote. */
    void endStickiness(final long nowNs) {
        stickyUntilNs = nowNs;
    }

    private static long laterOf(final long aNs, final long bNs) {
        return aNs - bNs > 0 ? aNs : bNs;
    }

    /** How long a promise still keeps this member from starting an election; 0 or less if none. */
    long promiseLeftNs(final long nowNs) {
        return promisedUntilNs - nowNs;
    }

    /** How long this member still refuses every candidate, whatever its log; 0 if it does not. */
    private long refusesForNs(final long nowNs) {
        if (state.role() == Role.LEADER) {
            return stickinessNs;                 // a leader has contact with a quorum
        }
        final long promised = Math.max(0, promisedUntilNs - nowNs);
        final boolean isWithoutLeader = state.role() != Role.FOLLOWER
                || electionTimer.isLeaderSuspected();
        return isWithoutLeader ? promised : Math.max(promised, stickyUntilNs - nowNs);
    }

    /** Decides on a request for a vote or pre-vote, and queues the reply. */
    void onRequestVote(final RequestVote request, final int slot) {
        if (request.isInquiry()) {
            queueReply(request, slot, answerTo(request));
            return;
        }
        final boolean isFromTransfer = request.isTransfer() && !request.isPreVote();
        final boolean hasLeader = !isFromTransfer && refusesForNs(state.nowNs()) > 0;
        if (!request.isPreVote() && request.term() > state.term() && !hasLeader) {
            roles.becomeFollower(request.term(), VoteStore.NOBODY);
            stickyUntilNs = state.nowNs();        // or a repeated request would be refused
        }
        final VoteRefusal refusal = hasLeader ? leaderRefusal() : refusal(request);
        if (refusal == VoteRefusal.NONE && request.isPreVote()) {
            yieldTo(request.from());
        } else if (refusal == VoteRefusal.NONE) {
            electionTimer.restart();
            state.voteFor(request.from());
        }
        queueReply(request, slot, refusal);
    }

    private void queueReply(final RequestVote request, final int slot, final VoteRefusal refusal) {
        dropRepliesOfOldTerm();
        replyTo[slot] = request.from();
        isPreVote[slot] = request.isPreVote();
        refusals[slot] = refusal;
        electionNumbers[slot] = request.electionNumber();
    }

    /** A vote of an older term is worth nothing: its candidate asks again. */
    private void dropRepliesOfOldTerm() {
        if (replyTerm != state.term()) {
            replyTerm = state.term();
            Arrays.fill(replyTo, VoteStore.NOBODY);
        }
    }

    private boolean hasLog() {
        return state.lastIndex() > 0;
    }

    /**
     * Ends this member's own pre-vote in favour of a preferred candidate, when both know at the
     * same time that their leader's process has ended. If both went on to a real election, neither
     * would get the other's vote. The other's log holds all that this one's does, or its pre-vote
     * would have been refused. It happens only once until a leader is known: the other may be able
     * to send but not to receive, and then never wins.
     */
    private void yieldTo(final int otherId) {
        if (state.role() == Role.PRE_CANDIDATE && electionTimer.isLeaderGone()
                && ElectionPriority.isPreferred(state.configuration(), otherId, state.id())
                && electionTimer.mayYield()) {
            electionTimer.yieldElection(state.nowNs());
            roles.becomeFollower(state.term(), 0);
        }
    }

    private VoteRefusal leaderRefusal() {
        final boolean isPromised =
                state.role() != Role.LEADER && promisedUntilNs - state.nowNs() > 0;
        return isPromised ? VoteRefusal.PROMISED : VoteRefusal.HEARS_LEADER;
    }

    private VoteRefusal refusal(final RequestVote request) {
        if (!state.membership().hasBeenMember()) {
            return VoteRefusal.NOT_NAMED;
        }
        final boolean isFounding = request.lastIndex() == 0 && !hasLog();
        if (isFounding) {
            bootstrap.begin();
        }
        if (isFounding && bootstrap.knowsLog(request.isOrdered())) {
            return VoteRefusal.ANOTHER_HAS_LOG;
        }
        if (!isVoteFree(request)) {
            return VoteRefusal.VOTED;
        }
        if (!state.log().isUpToDate(request.lastIndex(), request.lastTerm())) {
            return VoteRefusal.LOG_BEHIND;
        }
        // Older builds ask for votes without the answers of all.
        return isFounding && !request.isPreVote() && !request.hasAskedAll()
                ? VoteRefusal.ASKS_FIRST : VoteRefusal.NONE;
    }

    /** Tells a member with an empty log what speaks against founding a cluster. */
    private VoteRefusal answerTo(final RequestVote inquiry) {
        if (hasLog()) {
            return VoteRefusal.LOG_BEHIND;
        }
        if (!state.membership().hasBeenMember()) {
            return VoteRefusal.NOT_NAMED;
        }
        return bootstrap.knowsLog(inquiry.isOrdered()) ? VoteRefusal.ANOTHER_HAS_LOG
                : VoteRefusal.ONLY_ASKED;
    }

    /** One vote in each term, first come, first served (§5.2); pre-votes are for a newer term. */
    private boolean isVoteFree(final RequestVote request) {
        if (request.isPreVote() && request.term() > state.term()) {
            return true;
        }
        final boolean isFree = state.votedFor() == VoteStore.NOBODY
                || state.votedFor() == request.from();
        return request.term() == state.term() && isFree && state.leaderId() == 0;
    }

    /** When the candidate should ask again; 0 if that is of no use in this election. */
    private long retryAfterNs(final VoteRefusal refusal) {
        if (refusal == VoteRefusal.ASKS_FIRST) {
            return bootstrap.quickRetryNs();
        }
        return refusal.isForAWhile() ? Math.max(1, refusesForNs(state.nowNs())) : 0;
    }

    int emit(final Outbound outbound) {
        dropRepliesOfOldTerm();
        final int limit = state.membership().slots().limit();
        int sent = 0;
        for (int slot = 0; slot < limit; slot++) {
            if (replyTo[slot] != VoteStore.NOBODY) {
                reply.term(state.term()).identity(state.identity())
                        .preVote(isPreVote[slot]).granted(refusals[slot] == VoteRefusal.NONE)
                        .hasLog(hasLog())
                        .refusal(refusals[slot]).remainingNs(retryAfterNs(refusals[slot]))
                        .logVolatile(state.durableIndex() == 0)
                        .electionNumber(electionNumbers[slot]);
                if (!hasLog() && !refusals[slot].isForAWhile()) {
                    reply.listDigest(bootstrap.listDigest());
                }
                if (outbound.send(replyTo[slot], reply)) {
                    replyTo[slot] = VoteStore.NOBODY;
                    sent++;
                }
            }
        }
        return sent;
    }
}
