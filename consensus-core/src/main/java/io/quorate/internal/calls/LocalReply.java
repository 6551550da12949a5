package io.quorate.internal.calls;

import io.quorate.internal.messages.LeaderNotice;
import io.quorate.node.Answer;
import io.quorate.node.Outcome;
import io.quorate.wire.ClientReply;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Converts an answer of a member in this process to the {@link ClientReply} of a network. */
public final class LocalReply {
    private static final DirectBuffer NOTHING = new UnsafeBuffer(new byte[0]);

    private final ClientReply reply = new ClientReply();

    /** Copies an answer; each reply is valid until the next call. */
    public ClientReply keep(final Answer answer) {
        return reply.fill(answer.outcome().code(), answer.leaderId(), answer.correlationId(),
                answer.index(), answer.reply(), 0, answer.reply().capacity());
    }

    /** Makes this the {@link LeaderNotice} that a member sends over a network. */
    public ClientReply keepNotice(final int leaderId, final long term) {
        return reply.fill(Outcome.ANSWERED.code(), leaderId, LeaderNotice.CORRELATION, term,
                NOTHING, 0, 0);
    }

    /** Makes this the notice that a member is busy; {@code leaderId} is 0 unless it leads. */
    public ClientReply keepBusy(final int leaderId, final long query) {
        return reply.fill(Outcome.ANSWERED.code(), leaderId, LeaderNotice.BUSY, query, NOTHING, 0,
                0);
    }
}
