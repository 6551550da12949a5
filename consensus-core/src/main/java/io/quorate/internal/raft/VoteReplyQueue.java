package io.quorate.internal.raft;

import io.quorate.internal.messages.RequestVote;
import io.quorate.internal.messages.VoteRefusal;
import io.quorate.internal.messages.VoteReply;
import io.quorate.port.Outbound;
import io.quorate.port.VoteStore;
import java.util.Arrays;

/** Keeps this voter's newest answer to each candidate until it is sent. */
final class VoteReplyQueue {
    private final RaftState state;
    private final LeaderStickiness stickiness;
    private final BootstrapGuard bootstrap;
    private final VoteReply reply;
    private final int[] replyTo = new int[MemberSlots.CAPACITY];       // ids, by slot; 0 for none
    private final boolean[] isPreVote = new boolean[MemberSlots.CAPACITY];
    private final VoteRefusal[] refusals = new VoteRefusal[MemberSlots.CAPACITY]; // NONE: granted
    private final long[] electionNumbers = new long[MemberSlots.CAPACITY];
    private long replyTerm;                                            // of all queued replies

    VoteReplyQueue(final RaftState state, final LeaderStickiness stickiness,
            final BootstrapGuard bootstrap) {
        this.state = state;
        this.stickiness = stickiness;
        this.bootstrap = bootstrap;
        reply = state.fromSelf(VoteReply.allocated());
    }

    void add(final RequestVote request, final int slot, final VoteRefusal refusal) {
        dropRepliesOfOldTerm();
        replyTo[slot] = request.from();
        isPreVote[slot] = request.isPreVote();
        refusals[slot] = refusal;
        electionNumbers[slot] = request.electionNumber();
    }

    /** Drops the queued replies of an older term; their candidates ask again. */
    private void dropRepliesOfOldTerm() {
        if (replyTerm != state.term()) {
            replyTerm = state.term();
            Arrays.fill(replyTo, VoteStore.NOBODY);
        }
    }

    /**
     * Returns how long a refused candidate should wait before it asks again; 0 if asking again is
     * of no use in this election.
     */
    private long retryAfterNs(final VoteRefusal refusal) {
        if (refusal == VoteRefusal.ASKS_FIRST) {
            return bootstrap.quickRetryNs();
        }
        return refusal.isForAWhile() ? Math.max(1, stickiness.remainingNs()) : 0;
    }

    int emit(final Outbound outbound) {
        dropRepliesOfOldTerm();
        final int limit = state.membership.slots.limit();
        int sent = 0;
        for (int slot = 0; slot < limit; slot++) {
            if (replyTo[slot] != VoteStore.NOBODY) {
                reply.term(state.term()).identity(state.identity())
                        .preVote(isPreVote[slot]).granted(refusals[slot] == VoteRefusal.NONE)
                        .hasLog(state.lastIndex() > 0)
                        .refusal(refusals[slot]).remainingNs(retryAfterNs(refusals[slot]))
                        .logVolatile(state.durableIndex() == 0)
                        .mayLackEntries(state.mayLackEntries())
                        .endInDoubt(state.repair.isEndInDoubt())
                        .electionNumber(electionNumbers[slot]);
                if (state.lastIndex() == 0 && !refusals[slot].isForAWhile()) {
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
