package io.quorate.node.engine;

import io.quorate.wire.ClientReplies;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/** Joins consecutive replies to the same client into one message, as many as fit into a frame. */
final class RemoteReplyBatch {
    /**
     * A client sees no reply until the whole message has arrived, and gives up on a member that is
     * silent for a second. A link of 150 kbit/s carries this much in that time.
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
     * @param maxReplyLength bytes of the longest reply, which is sent alone if it does not fit into
     *                       a frame
     */
    RemoteReplyBatch(final ReplyOutbox outbox, final ClientReplies message,
            final int frameCapacity, final int maxReplyLength) {
        this.outbox = outbox;
        this.message = message;
        limit = Math.min(frameCapacity, BYTES_MAX) - message.fixedLength();
        capacityMax = ClientReplies.lengthOf(maxReplyLength);
        body = new UnsafeBuffer(BufferUtil.allocateDirectAligned(Math.max(0, limit), Long.BYTES));
    }

    /** Adds a reply. */
    void add(final long to, final long correlation, final OutgoingReply reply) {
        if (to != client || length + ClientReplies.lengthOf(reply.length) > limit) {
            flush();
            makeRoom(ClientReplies.lengthOf(reply.length));
        }
        client = to;
        if (count > 0 && ClientReplies.isNext(body, record, reply.outcome.code(), reply.leaderId,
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
