package io.quorate.node.replies;

import io.quorate.node.NodeCounter;
import io.quorate.node.Outcome;
import io.quorate.node.counters.CounterValues;
import io.quorate.port.Transport;
import io.quorate.wire.ClientReplies;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Joins consecutive replies to the same client into one message, as many as fit into a frame. */
public final class RemoteReplyBatch {
    private static final int BYTES_MAX = 64 << 10;

    private final Transport transport;
    private final CounterValues counters;
    private final ClientReplies message;
    private final UnsentReplies unsent;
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
     * @param unsent         takes the batches that the transport refuses for now
     * @param maxReplyLength bytes of the longest reply, which is sent alone if it does not fit into
     *                       a frame
     */
    public RemoteReplyBatch(final Transport transport, final CounterValues counters,
            final ClientReplies message, final UnsentReplies unsent, final int maxReplyLength) {
        this.unsent = unsent;
        this.transport = transport;
        this.counters = counters;
        this.message = message;
        limit = Math.min(transport.frameCapacity(), BYTES_MAX) - message.fixedLength();
        capacityMax = ClientReplies.lengthOf(maxReplyLength);
        body = new UnsafeBuffer(BufferUtil.allocateDirectAligned(Math.max(0, limit), Long.BYTES));
    }

    /** Adds a reply. */
    public void add(final long to, final Outcome outcome, final int leaderId,
            final long correlation,
            final long index, final DirectBuffer reply, final int replyLength) {
        if (to != client || length + ClientReplies.lengthOf(replyLength) > limit) {
            flush();
            makeRoom(ClientReplies.lengthOf(replyLength));
        }
        client = to;
        if (count > 0 && ClientReplies.isNext(body, record, outcome.code(), leaderId, correlation,
                index, replyLength)) {
            length = ClientReplies.join(body, record, length, reply, replyLength);
        } else {
            record = length;
            length = ClientReplies.write(body, length, outcome.code(), leaderId, correlation,
                    index, reply, replyLength);
        }
        count++;
    }

    private void makeRoom(final int bytes) {
        if (bytes > body.capacity()) {
            body.wrap(BufferUtil.allocateDirectAligned(
                    Math.max(bytes, Math.min(2 * bytes, capacityMax)), Long.BYTES));
        }
    }

    /**
     * Sends the batch. If the connection does not take it now, it is held; if there is no room for
     * that, its replies are dropped and counted.
     */
    public void flush() {
        if (count == 0) {
            return;
        }
        if ((unsent.isHolding(client) || !send(client, body, length)) && !hold(client)) {
            counters.add(NodeCounter.REPLIES_LOST, count);
        }
        count = 0;
        length = 0;
    }

    private boolean hold(final long to) {
        return unsent.hold(to, body, length, copy -> send(to, copy, copy.capacity()));
    }

    private boolean send(final long to, final DirectBuffer replies, final int bytes) {
        message.body(replies, bytes);
        return transport.reply(to, message, replies, 0, bytes);
    }
}
