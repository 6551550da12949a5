package io.quorate.client;

import io.quorate.Internal;
import io.quorate.node.Answer;
import io.quorate.wire.ClientReply;

/** Converts an answer of a member in this process to the {@link ClientReply} of a network. */
@Internal
public final class LocalReply {
    private final ClientReply reply = new ClientReply();

    /** Creates one without an answer. For one thread. */
    public LocalReply() {
    }

    /** Copies an answer into this object, replacing the previous one. */
    public LocalReply keep(final Answer answer) {
        reply.fill(answer.outcome().code(), answer.leaderId(), answer.correlationId(),
                answer.index(), answer.reply(), 0, answer.reply().capacity());
        return this;
    }

    /** Hands the copied answer to the handler; it is valid only during the call. */
    public void tell(final Channel.ReplyHandler to) {
        to.onReply(reply);
    }
}
