package io.quorate.internal.node.requests;

import io.quorate.internal.node.access.RequestAuthorizer;
import io.quorate.internal.node.replies.IncomingRequest;
import io.quorate.internal.node.replies.OutgoingReply;
import io.quorate.internal.node.replies.ResponseRouter;
import io.quorate.internal.node.status.CounterValues;
import io.quorate.internal.raft.Raft;
import io.quorate.node.NodeCounter;
import io.quorate.node.Outcome;
import io.quorate.port.Transport;
import io.quorate.security.TrustedKey;
import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import org.agrona.AsciiSequenceView;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Requests that this member has forwarded to its leader, and their replies. Their numbers rise, so
 * the oldest times out first:
 * <pre>
 *      first            next
 *   ─────┼───────────────┼────────►  numbers; a ring of slots
 * </pre>
 * If the leader changes or the timeout passes, the outcome is unknown: the request may have been
 * executed. A session can send it again without harm. Requests are sent at once, and refused if the
 * connection to the leader is full.
 *
 * <p><b>A forwarded write is accepted at most once.</b> A follower forwards writes with the
 * leader's term and a number that rises as long as its storage is open. The leader ignores other
 * terms and numbers that it has seen. It stays silent instead of refusing, because a refusal would
 * claim that the write was not accepted. An unanswered write is {@code INDETERMINATE} after four
 * election timeouts. With {@code writes = redirect} the follower refuses and names the leader.
 */
public final class ForwardedRequests {
    private static final int PLACES = 1 << 14;
    private static final int MASK = PLACES - 1;

    private final Raft raft;
    private final Transport transport;
    private final CounterValues counters;
    private final RequestAuthorizer authorizer;
    private final ForwardedWriteCodec onBehalf = new ForwardedWriteCodec();
    private final ClientRequest message;
    private final long timeoutNs;
    private final long[] requesters = new long[PLACES];
    private final long[] correlations = new long[PLACES];
    private final int[] sizes = new int[PLACES];         // 0 where the reply has come
    private final long[] deadlinesNs = new long[PLACES];
    private final UnsafeBuffer copy = new UnsafeBuffer(0, 0);
    private final OutgoingReply passedOn = new OutgoingReply();
    private final ResponseRouter router;
    private long first;
    private long next;
    private long bytes;
    private long term;                   // of the leader that all of it was sent to
    private int leaderId;
    private long nowNs;

    /**
     * Creates an empty table.
     *
     * @param message    reused for each request that is sent
     * @param timeoutNs the timeout, after which the outcome is {@link Outcome#INDETERMINATE}
     */
    ForwardedRequests(final Raft raft, final Transport transport,
            final CounterValues counters, final RequestAuthorizer authorizer,
            final ClientRequest message, final ResponseRouter router, final long timeoutNs,
            final long nowNs) {
        this.raft = raft;
        this.transport = transport;
        this.counters = counters;
        this.authorizer = authorizer;
        this.message = message;
        this.router = router;
        this.timeoutNs = timeoutNs;
        this.nowNs = nowNs;
        first = raft.incarnation().firstRequestNumber();
        next = first;
    }

    /** Sends a request to the leader; {@link Outcome#ACCEPTED} if a reply will follow. */
    Outcome forward(final IncomingRequest request) {
        expire(nowNs);
        if (leaderId == 0 || raft.membership().excludesSelf()) {
            return Outcome.NOT_LEADER;
        }
        if (next - first == PLACES || !send(request)) {
            return Outcome.BACK_PRESSURED;
        }
        requesters[(int) next & MASK] = request.requester;
        correlations[(int) next & MASK] = request.correlation;
        sizes[(int) next & MASK] = request.bytes();
        bytes += request.bytes();
        deadlinesNs[(int) next & MASK] = nowNs + timeoutNs;
        next++;
        counters.increment(NodeCounter.FORWARDED);
        return Outcome.ACCEPTED;
    }

    private boolean send(final IncomingRequest request) {
        message.term(term).correlation(next).session(request.session)
                .seq(request.seq, request.firstOutstanding);
        final String name = authorizer.senderOf(request);
        if (!name.isEmpty()) {
            return onBehalf.send(transport, leaderId, message, name, request);
        }
        message.kind(request.kind, request.level)
                .body(request.buffer, request.offset, request.length);
        return transport.send(leaderId, message, request.buffer, request.offset,
                request.length);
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
        if (isWaiting(number)) {
            copy.wrap(reply.buffer(), ClientReply.bodyOffset(), reply.bodyLength());
            answer(number, passedOn.set(outcome, reply.index(), copy,
                    outcome == Outcome.NOT_LEADER ? 0 : reply.bodyLength()));
        }
    }

    /** Answers requests that have timed out or whose leader is gone; returns how many. */
    int expire(final long now) {
        nowNs = now;
        final int reachable = raft.status().reachableLeader();
        final boolean isOver = raft.term() != term || reachable != leaderId;
        term = raft.term();
        leaderId = reachable;
        int expired = 0;
        while (first < next && (isOver || !isWaiting(first)
                || nowNs - deadlinesNs[(int) first & MASK] >= 0)) {
            if (isWaiting(first)) {
                answer(first, passedOn.set(Outcome.INDETERMINATE));
                expired++;
            }
            first++;
        }
        return expired;
    }

    private boolean isWaiting(final long number) {
        return sizes[(int) number & MASK] != 0;
    }

    private void answer(final long number, final OutgoingReply reply) {
        final int at = (int) number & MASK;
        bytes -= sizes[at];
        sizes[at] = 0;
        router.send(requesters[at], correlations[at], leaderId, reply);
    }

    /** Returns the bytes of the unanswered requests, as the circuit breakers count them. */
    long bytes() {
        return bytes;
    }

    /** Returns the earlier of the oldest request's timeout and {@code otherwise}. */
    public long nextDeadlineNs(final long otherwise) {
        if (first == next) {
            return otherwise;
        }
        final long deadlineNs = deadlinesNs[(int) first & MASK];
        return otherwise - deadlineNs < 0 ? otherwise : deadlineNs;
    }

    /**
     * Writes and reads a request of the kind {@link ClientRequest#ON_BEHALF}: a forwarded write
     * with the name of its sender. Its level is the kind of the write, and its body is:
     * <pre>
     *  +--------+--------------+----------------
     *  | length |  name, ASCII |  command ...       the length is one byte, from 1 to 64
     *  +--------+--------------+----------------
     * </pre>
     */
    static final class ForwardedWriteCodec {
        private static final int NAMES_KEPT = 64;

        private final ExpandableArrayBuffer body = new ExpandableArrayBuffer();
        private final AsciiSequenceView received = new AsciiSequenceView();
        private final String[] names = new String[NAMES_KEPT];    // by hash, to allocate none again

        /**
         * Forwards a request in the name of its sender, with the other fields from {@code message};
         * returns false if there is no room.
         */
        boolean send(final Transport transport, final int to, final ClientRequest message,
                final String name, final IncomingRequest request) {
            body.putByte(0, (byte) name.length());
            final int at = 1 + body.putStringWithoutLengthAscii(1, name);
            body.putBytes(at, request.buffer, request.offset, request.length);
            message.kind(ClientRequest.ON_BEHALF, request.kind).body(body, 0, at + request.length);
            return transport.send(to, message, body, 0, at + request.length);
        }

        /**
         * Replaces a forwarded request by the write inside it; returns the sender's name, or null
         * if it has none.
         */
        String unwrap(final IncomingRequest request) {
            final DirectBuffer bytes = request.buffer;
            final int length = request.length == 0 ? 0 : bytes.getByte(request.offset);
            if (length < 1 || length > TrustedKey.NAME_LENGTH_MAX || length >= request.length) {
                return null;
            }
            final int at = request.offset + 1;
            request.kind = request.level;
            request.level = 0;
            request.body(bytes, at + length, request.length - 1 - length);
            return name(bytes, at, length);
        }

        private String name(final DirectBuffer bytes, final int at, final int length) {
            int hash = 0;
            for (int i = 0; i < length; i++) {
                final byte letter = bytes.getByte(at + i);
                if (letter <= ' ') {
                    return null;
                }
                hash = 31 * hash + letter;
            }
            final int place = hash & (NAMES_KEPT - 1);
            if (names[place] == null
                    || !names[place].contentEquals(received.wrap(bytes, at, length))) {
                names[place] = bytes.getStringWithoutLengthAscii(at, length);
            }
            return names[place];
        }
    }
}
