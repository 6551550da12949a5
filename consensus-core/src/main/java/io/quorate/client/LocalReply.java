package io.quorate.client;

import io.quorate.Internal;
import io.quorate.node.Answer;
import io.quorate.node.Outcome;
import io.quorate.wire.ClientReply;
import io.quorate.wire.LeaderNotice;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Converts an answer of a member in this process to the {@link ClientReply} of a network. */
@Internal
public final class LocalReply {
    private static final DirectBuffer NOTHING = new UnsafeBuffer(new byte[0]);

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

    /** Makes this the {@link LeaderNotice} that a member sends over a network. */
    public LocalReply keepNotice(final int leaderId, final long term) {
        reply.fill(Outcome.ANSWERED.code(), leaderId, LeaderNotice.CORRELATION, term, NOTHING, 0,
                0);
        return this;
    }

    /** Makes this the notice that a member is busy; {@code leaderId} is 0 unless it leads. */
    LocalReply keepBusy(final int leaderId, final long query) {
        reply.fill(Outcome.ANSWERED.code(), leaderId, LeaderNotice.BUSY, query, NOTHING, 0, 0);
        return this;
    }

    /** Hands the copied answer to the handler; it is valid only during the call. */
    public void tell(final Channel.ReplyHandler to) {
        to.onReply(reply);
    }
}
