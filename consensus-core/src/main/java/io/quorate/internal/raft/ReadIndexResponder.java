package io.quorate.internal.raft;

import io.quorate.internal.messages.ReadReply;
import io.quorate.internal.messages.ReadRequest;
import io.quorate.port.Outbound;
import java.util.Arrays;

/**
 * Answers followers that ask this leader for a read index (thesis §6.4): one request from each at a
 * time, whatever number of reads it covers. A repeated request keeps the heartbeat round that it
 * was given, and is answered again.
 */
final class ReadIndexResponder {
    private static final long NOT_YET = 0;
    private static final long DONE = -1;

    private final RaftState state;
    private final LeaderLease lease;
    private final ReadReply reply;
    private final int[] requesters = new int[MemberSlots.CAPACITY];   // ids, by slot; 0 for none
    private final int[] incarnations = new int[MemberSlots.CAPACITY]; // of the requesters
    private final long[] numbers = new long[MemberSlots.CAPACITY];
    private final long[] rounds = new long[MemberSlots.CAPACITY];     // that confirms this leader
    private final long[] indexes = new long[MemberSlots.CAPACITY];
    private final boolean[] isByLease = new boolean[MemberSlots.CAPACITY];
    private final boolean[] isReplyDue = new boolean[MemberSlots.CAPACITY];

    ReadIndexResponder(final RaftState state, final LeaderLease lease) {
        this.state = state;
        this.lease = lease;
        reply = state.fromSelf(ReadReply.allocated());
    }

    /**
     * Forgets all requests at the start of a term. Followers repeat those that an earlier leader
     * did not answer.
     */
    void begin() {
        Arrays.fill(requesters, 0);
    }

    /** Records a follower's request; {@code readIndex} covers all entries committed so far. */
    void onReadRequest(final ReadRequest request, final int slot, final long readIndex) {
        final boolean isKnown = requesters[slot] == request.from()
                && incarnations[slot] == request.incarnation();
        if (isKnown && request.number() <= numbers[slot]) {
            isReplyDue[slot] |= request.number() == numbers[slot] && rounds[slot] == DONE;
            return;
        }
        requesters[slot] = request.from();
        incarnations[slot] = request.incarnation();
        numbers[slot] = request.number();
        rounds[slot] = NOT_YET;
        indexes[slot] = readIndex;
        isByLease[slot] = request.isByLease();
        isReplyDue[slot] = false;
    }

    /** Assigns the next heartbeat round to new requests; called before a round may begin. */
    void assignRounds(final long nowNs) {
        final int limit = state.membership.slots.limit();
        for (int slot = 0; slot < limit; slot++) {
            if (requesters[slot] != 0 && rounds[slot] == NOT_YET
                    && !(isByLease[slot] && lease.holdsLease(nowNs))) {
                rounds[slot] = lease.requestRound();
            }
        }
    }

    /**
     * Marks the requests that can be answered now; called after acknowledged rounds were counted.
     */
    void answerConfirmed(final long nowNs) {
        final int limit = state.membership.slots.limit();
        for (int slot = 0; slot < limit; slot++) {
            if (requesters[slot] != 0 && rounds[slot] != DONE && isConfirmed(slot, nowNs)
                    && state.commitIndex() >= indexes[slot]) {    // includes the term's no-op (§8)
                rounds[slot] = DONE;
                isReplyDue[slot] = true;
            }
        }
    }

    private boolean isConfirmed(final int slot, final long nowNs) {
        return rounds[slot] != NOT_YET && rounds[slot] <= lease.confirmedRound()
                || isByLease[slot] && lease.holdsLease(nowNs);
    }

    int emit(final Outbound outbound) {
        final int limit = state.membership.slots.limit();
        int sent = 0;
        for (int slot = 0; slot < limit; slot++) {
            if (requesters[slot] != 0 && isReplyDue[slot]) {
                reply.term(state.term()).number(numbers[slot]).readIndex(indexes[slot]);
                isReplyDue[slot] = !outbound.send(requesters[slot], reply);
                sent += isReplyDue[slot] ? 0 : 1;
            }
        }
        return sent;
    }
}
