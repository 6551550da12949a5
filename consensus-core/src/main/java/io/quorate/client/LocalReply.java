package io.quorate.client;

import io.quorate.Internal;
import io.quorate.node.Answer;
import io.quorate.node.Outcome;
import io.quorate.wire.ClientReply;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Converts an answer of a member in this process to the {@link ClientReply} of a network. */
@Internal
public final class LocalReply {
    private final ClientReply reply = new ClientReply();
    private final UnsafeBuffer frame = new UnsafeBuffer(new byte[0]);

    /** Creates one without an answer. For one thread. */
    public LocalReply() {
    }

    /** Copies an answer into this object, replacing the previous one. */
    public LocalReply keep(final Answer answer) {
        frame(answer.outcome(), answer.correlationId(), answer.leaderId(), answer.reply(), 0,
                answer.reply().capacity()).index(answer.index());
        return this;
    }

    /** Hands the copied answer to the handler; it is valid only during the call. */
    public void tell(final Channel.ReplyHandler to) {
        to.onReply(reply);
    }

    /** Hands the handler a refusal of a request that was not sent. */
    void refuse(final Outcome outcome, final long correlation, final Channel.ReplyHandler to) {
        frame(outcome, correlation, 0, frame, 0, 0).index(0);
        to.onReply(reply);
    }

    private ClientReply frame(final Outcome outcome, final long correlation, final int leaderId,
            final DirectBuffer body, final int offset, final int length) {
        if (frame.capacity() < ClientReply.bodyOffset() + length) {
            frame.wrap(new byte[ClientReply.bodyOffset() + length]);
        }
        reply.wrap(frame, 0, ClientReply.bodyOffset() + length);
        reply.buffer().putBytes(ClientReply.bodyOffset(), body, offset, length);
        return reply.outcome(outcome.code(), leaderId).correlation(correlation);
    }
}
