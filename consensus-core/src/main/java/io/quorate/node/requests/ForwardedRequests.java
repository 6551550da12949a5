package io.quorate.node.requests;

import io.quorate.node.NodeCounter;
import io.quorate.node.Outcome;
import io.quorate.node.counters.CounterValues;
import io.quorate.node.replies.ResponseRouter;
import io.quorate.port.Transport;
import io.quorate.raft.Raft;
import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.SessionEntry;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Requests that this member has forwarded to its leader, and their replies. Their numbers rise, so
 * the oldest times out first:
 * <pre>
 *      first            next
 *   ─────┼───────────────┼────────►  numbers; a ring of slots, 0 where the reply has come
 * </pre>
 * If the leader changes or the timeout passes, the outcome is unknown: the request may have been
 * executed. A session can send it again without harm. Requests are sent at once, and refused if the
 * connection to the leader is full.
 */
public final class ForwardedRequests {
    private static final DirectBuffer NOTHING = new UnsafeBuffer(new byte[0]);
    private static final int PLACES = 1 << 14;
    private static final int MASK = PLACES - 1;

    private final Raft raft;
    private final Transport transport;
    private final CounterValues counters;
    private final ClientRequest message;
    private final long timeoutNs;
    private final long[] tokens = new long[PLACES];
    private final long[] deadlinesNs = new long[PLACES];
    private final UnsafeBuffer copy = new UnsafeBuffer(0, 0);
    private final ResponseRouter router;
    private long first;
    private long next;
    private long term;                   // of the leader that all of it was sent to
    private int leaderId;
    private long nowNs;

    /**
     * Creates an empty table.
     *
     * @param message    reused for each request that is sent
     * @param timeoutNs the timeout, after which the outcome is {@link Outcome#INDETERMINATE}
     */
    public ForwardedRequests(final Raft raft, final Transport transport,
            final CounterValues counters,
            final ClientRequest message, final ResponseRouter router, final long timeoutNs,
            final long nowNs) {
        this.raft = raft;
        this.transport = transport;
        this.counters = counters;
        this.message = message;
        this.router = router;
        this.timeoutNs = timeoutNs;
        this.nowNs = nowNs;
        first = raft.incarnation().firstRequestNumber();
        next = first;
    }

    /**
     * Sends a {@link RequestRecord} to the leader; {@link Outcome#ACCEPTED} if a reply will follow.
     */
    Outcome forward(final long token, final MutableDirectBuffer record, final int at,
            final int length) {
        expireRequests(nowNs);
        if (leaderId == 0 || raft.membership().hasLeft(raft.commitIndex())) {
            return Outcome.NOT_LEADER;
        }
        if (next - first == PLACES) {
            return Outcome.BACK_PRESSURED;
        }
        final int entry = RequestRecord.entry(at);
        final int bodyLength = RequestRecord.kind(record, at) == ClientRequest.OPEN_SESSION ? 0
                : length - RequestRecord.HEAD_LENGTH;    // the leader adds its own limits
        message.term(term).kind(RequestRecord.kind(record, at),
                RequestRecord.level(record, at)).correlation(next)
                .session(SessionEntry.session(record, entry))
                .seq(SessionEntry.seq(record, entry), SessionEntry.firstOutstanding(record, entry))
                .body(record, at + RequestRecord.HEAD_LENGTH, bodyLength);
        if (!transport.send(leaderId, message, record, at + RequestRecord.HEAD_LENGTH,
                bodyLength)) {
            return Outcome.BACK_PRESSURED;
        }
        tokens[(int) next & MASK] = token;
        deadlinesNs[(int) next & MASK] = nowNs + timeoutNs;
        next++;
        counters.increment(NodeCounter.FORWARDED);
        return Outcome.ACCEPTED;
    }

    /** Passes the leader's reply on to the client. */
    void onReply(final ClientReply reply) {
        final long number = reply.correlation();
        final Outcome outcome = Outcome.ofCode(reply.outcome());
        if (!reply.isSound() || outcome == null || outcome == Outcome.ACCEPTED
                || outcome == Outcome.STOPPED || number < first || number >= next) {
            counters.increment(NodeCounter.MALFORMED);
            return;
        }
        final long token = tokens[(int) number & MASK];
        if (token != 0) {
            tokens[(int) number & MASK] = 0;
            copy.wrap(reply.buffer(), ClientReply.bodyOffset(), reply.bodyLength());
            answer(token, outcome, reply.index(), copy,
                    outcome == Outcome.NOT_LEADER ? 0 : reply.bodyLength());
        }
    }

    /** Answers requests that have timed out or whose leader is gone; returns how many. */
    public int expireRequests(final long now) {
        nowNs = now;
        final int reachable = raft.condition().reachableLeader();
        final boolean isOver = raft.term() != term || reachable != leaderId;
        term = raft.term();
        leaderId = reachable;
        int settled = 0;
        while (first < next && (isOver || isDone(first))) {
            final long token = tokens[(int) first & MASK];
            tokens[(int) first & MASK] = 0;
            first++;
            if (token != 0) {
                answer(token, Outcome.INDETERMINATE, 0, NOTHING, 0);
                settled++;
            }
        }
        return settled;
    }

    private boolean isDone(final long number) {
        return tokens[(int) number & MASK] == 0
                || nowNs - deadlinesNs[(int) number & MASK] >= 0;
    }

    private void answer(final long token, final Outcome outcome, final long index,
            final DirectBuffer reply, final int length) {
        counters.countAnswer(outcome);
        router.answer(token, outcome, leaderId, index, reply, length);
    }

    /**
     * When the oldest request times out; {@code otherwise} if there is none, or that is earlier.
     */
    public long nextDeadlineNs(final long otherwise) {
        if (first == next) {
            return otherwise;
        }
        final long deadlineNs = deadlinesNs[(int) first & MASK];
        return otherwise - deadlineNs < 0 ? otherwise : deadlineNs;
    }
}
