package io.quorate.internal.node.replies;

import io.quorate.internal.messages.ClientReplies;
import io.quorate.internal.node.status.CounterValues;
import io.quorate.internal.raft.Raft;
import io.quorate.node.Outcome;
import io.quorate.port.Transport;
import io.quorate.raft.Configuration;
import io.quorate.wire.ClientReply;
import java.nio.charset.StandardCharsets;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends each reply to its requester. Every request gets one reply, and gets it here, so
 * this is where replies are counted, and where one that is too long is cut.
 *
 * <p>A reply that a connection does not take at once waits in the {@link ReplyOutbox}. So a slow or
 * dead client never delays the node.
 */
public final class ResponseRouter {
    public final ReplyOutbox outbox;
    private final Raft raft;
    private final CounterValues counters;
    private final LocalSubmitters submitters;
    private final RemoteReplyBatch toClients;
    private final ClientReply toMember;
    private final int longestToLocal;
    private final int longestToRemote;
    private final UnsafeBuffer leaderAddress = new UnsafeBuffer(0, 0);
    private final OutgoingReply refusal = new OutgoingReply();
    private int addressOf;

    /**
     * Creates a router.
     *
     * @param toMember      reused for each reply to a member
     * @param toClient      reused for the replies to clients
     * @param replyCapacity bytes of the longest reply; a list of members on the network may be more
     */
    public ResponseRouter(final Raft raft, final Transport transport, final CounterValues counters,
            final LocalSubmitters submitters, final ClientReply toMember,
            final ClientReplies toClient, final int replyCapacity) {
        this.raft = raft;
        this.counters = counters;
        this.submitters = submitters;
        this.toMember = toMember;
        longestToLocal = replyCapacity;
        longestToRemote = Math.max(replyCapacity, Configuration.LENGTH_MAX);
        outbox = new ReplyOutbox(transport, counters, ReplyOutbox.CAPACITY);
        toClients =
                new RemoteReplyBatch(outbox, toClient, transport.frameCapacity(), longestToRemote);
    }

    /** Returns the length in bytes of the longest reply that the requester can receive whole. */
    public int longestReplyTo(final long requester) {
        return RequesterIds.isSubmitter(requester) ? longestToLocal : longestToRemote;
    }

    /** Answers a request with an outcome alone. */
    public void send(final long requester, final long correlation, final Outcome outcome) {
        send(requester, correlation, refusal.set(outcome));
    }

    /** Answers a request, and names the leader if it can be reached. */
    public void send(final long requester, final long correlation, final OutgoingReply reply) {
        send(requester, correlation, raft.status().reachableLeader(), reply);
    }

    /** Answers a request. The reply may be changed; its bytes are copied before this returns. */
    public void send(final long requester, final long correlation, final int leaderId,
            final OutgoingReply reply) {
        counters.countAnswer(reply.outcome);
        reply.leaderId = leaderId;
        final boolean isLocal = RequesterIds.isSubmitter(requester);
        final int longest = longestReplyTo(requester);
        if (reply.length > longest && reply.outcome == Outcome.COMMITTED) {
            // It was forwarded to a leader with a higher limit.
            reply.set(Outcome.ANSWER_TOO_LONG, reply.index, reply.body, 0);
        } else if (reply.outcome == Outcome.NOT_LEADER && leaderId != 0 && !isLocal) {
            reply.body = addressOf(leaderId);
            reply.length = reply.body.capacity();
        } else {
            reply.length = Math.min(reply.length, longest);
        }
        if (isLocal) {
            submitters.answer(RequesterIds.submitter(requester), (int) correlation, reply);
        } else if (RequesterIds.isClient(requester)) {
            toClients.add(requester, correlation, reply);
        } else {
            toMember.outcome(reply.outcome.code(), leaderId).index(reply.index)
                    .correlation(correlation).body(reply.body, 0, reply.length);
            outbox.send(requester, toMember, reply.body, reply.length, 1);
        }
    }

    /** The leader's address as bytes, which are kept until the leader changes. */
    private DirectBuffer addressOf(final int leaderId) {
        if (addressOf != leaderId) {
            final Configuration.Member leader = raft.configuration().member(leaderId);
            leaderAddress.wrap(
                    (leader == null ? "" : leader.address()).getBytes(StandardCharsets.UTF_8));
            addressOf = leaderId;
        }
        return leaderAddress;
    }

    /**
     * Sends the replies of this cycle in batches, after those that could not be sent earlier.
     *
     * @return how many of the earlier messages have left
     */
    public int flush() {
        submitters.flush();
        final int sent = outbox.sendAgain();
        toClients.flush();
        return sent;
    }

    /**
     * Joins consecutive replies to the same client into one message, as many as fit into a frame.
     */
    static final class RemoteReplyBatch {
        /**
         * A client sees no reply until the whole message has arrived, and gives up on a member that
         * is silent for a second. A link of 150 kbit/s carries this much in that time.
         */
        private static final int BYTES_MAX = 16 << 10;

        private final ReplyOutbox outbox;
        private final ClientReplies message;
        private final int limit;
        private final int capacityMax;
        private final UnsafeBuffer body;             // grows with the first reply beyond the limit
        private long client;
        private int count;
        private int length;
        private int record;                          // where the last reply begins

        /**
         * Creates an empty batch.
         *
         * @param message        reused for each message
         * @param maxReplyLength bytes of the longest reply, which is sent alone if it does not fit
         *     into a frame
         */
        RemoteReplyBatch(final ReplyOutbox outbox, final ClientReplies message,
                final int frameCapacity, final int maxReplyLength) {
            this.outbox = outbox;
            this.message = message;
            limit = Math.min(frameCapacity, BYTES_MAX) - message.fixedLength();
            capacityMax = ClientReplies.lengthOf(maxReplyLength);
            body = new UnsafeBuffer(BufferUtil.allocateDirectAligned(Math.max(0, limit),
                    Long.BYTES));
        }

        /** Adds a reply. */
        void add(final long to, final long correlation, final OutgoingReply reply) {
            if (to != client || length + ClientReplies.lengthOf(reply.length) > limit) {
                flush();
                makeRoom(ClientReplies.lengthOf(reply.length));
            }
            client = to;
            if (count > 0
                    && ClientReplies.isNext(body, record, reply.outcome.code(), reply.leaderId,
                            correlation, reply.index, reply.length)) {
                length = ClientReplies.join(body, record, length, reply.body, reply.length);
            } else {
                record = length;
                length = ClientReplies.write(body, length, reply.outcome.code(), reply.leaderId,
                        correlation, reply.index, reply.body, reply.length);
            }
            count++;
        }

        private void makeRoom(final int bytes) {
            if (bytes > body.capacity()) {
                body.wrap(BufferUtil.allocateDirectAligned(
                        Math.max(bytes, Math.min(2 * bytes, capacityMax)), Long.BYTES));
            }
        }

        /** Sends the batch. */
        void flush() {
            if (count > 0) {
                message.body(body, length);
                outbox.send(client, message, body, length, count);
                count = 0;
                length = 0;
            }
        }
    }
}
