package io.quorate.internal.node.replies;

import io.quorate.node.Outcome;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A member's reply to any request, from the part that decides it to the ring or message that takes
 * it. The body is not copied, so its owner may fill it again as soon as it is sent.
 */
public final class OutgoingReply {
    private static final DirectBuffer NOTHING = new UnsafeBuffer(new byte[0]);

    Outcome outcome;
    /** The entry at which the request took effect, unless its kind gives it another meaning. */
    long index;
    /** Holds {@link #length} bytes from 0 on. */
    DirectBuffer body;
    int length;
    /** The leader that the reply names; set as it is sent. */
    int leaderId;

    /** Creates a reply without a body. */
    public static OutgoingReply of(final Outcome outcome) {
        return new OutgoingReply().set(outcome);
    }

    /** Creates a reply whose body is a text. */
    public static OutgoingReply of(final Outcome outcome, final long index, final String text) {
        return of(outcome, index, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Creates a reply with that body. */
    public static OutgoingReply of(final Outcome outcome, final long index, final byte[] body) {
        return new OutgoingReply().set(outcome, index, new UnsafeBuffer(body), body.length);
    }

    /** Creates the reply to a request that was refused for {@code reason}. */
    public static OutgoingReply refused(final String reason) {
        return of(Outcome.REFUSED, 0, reason);
    }

    public Outcome outcome() {
        return outcome;
    }

    public long index() {
        return index;
    }

    public DirectBuffer body() {
        return body;
    }

    public int length() {
        return length;
    }

    /** Fills in a reply without index and body. */
    public OutgoingReply set(final Outcome result) {
        return set(result, 0, NOTHING, 0);
    }

    /** Fills in the reply. */
    @SuppressWarnings("ReferenceEquality")
    public OutgoingReply set(final Outcome result, final long entry, final DirectBuffer bytes,
            final int bytesLength) {
        if (outcome != result || body != bytes) {        // saves the collector's barriers
            outcome = result;
            body = bytes;
        }
        index = entry;
        length = bytesLength;
        return this;
    }
}
