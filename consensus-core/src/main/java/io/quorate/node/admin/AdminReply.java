package io.quorate.node.admin;

import io.quorate.node.Outcome;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The reply to an administrative request. */
public record AdminReply(Outcome outcome, long index, DirectBuffer body) {
    /** A reply without a body. */
    public static AdminReply of(final Outcome outcome) {
        return new AdminReply(outcome, 0, text(""));
    }

    /** Creates the reply to a request that was carried out. */
    public static AdminReply answered(final long index, final String words) {
        return new AdminReply(Outcome.ANSWERED, index, text(words));
    }

    /** Creates the reply to a request that was refused for {@code reason}. */
    public static AdminReply refused(final String reason) {
        return new AdminReply(Outcome.REFUSED, 0, text(reason));
    }

    private static DirectBuffer text(final String words) {
        return new UnsafeBuffer(words.getBytes(StandardCharsets.UTF_8));
    }
}
