package io.quorate.node;

import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The result of a call: an {@link Answer} that can be kept. Immutable but for its bytes. */
public final class Reply {
    private static final byte[] NOTHING = {};

    private final Outcome outcome;
    private final long index;
    private final int leaderId;
    private final byte[] bytes;

    private Reply(final Outcome outcome, final long index, final int leaderId,
            final byte[] bytes) {
        this.outcome = outcome;
        this.index = index;
        this.leaderId = leaderId;
        this.bytes = bytes;
    }

    /** Creates a reply from its fields, with a copy of the bytes. */
    public static Reply of(final Outcome outcome, final long index, final int leaderId,
            final byte[] bytes) {
        return wrap(outcome, index, leaderId, bytes == null ? null : bytes.clone());
    }

    /**
     * Creates a reply that keeps the array.
     *
     * @hidden
     */
    public static Reply wrap(final Outcome outcome, final long index, final int leaderId,
            final byte[] bytes) {
        return new Reply(outcome, index, leaderId, bytes);
    }

    /**
     * Copies an answer.
     *
     * @hidden
     */
    public static Reply of(final Answer answer) {
        final DirectBuffer reply = answer.reply();
        final byte[] bytes = new byte[reply.capacity()];
        reply.getBytes(0, bytes);
        return new Reply(answer.outcome(), answer.index(), answer.leaderId(), bytes);
    }

    /** Creates a reply with only an outcome, for a request that the node has not answered. */
    static Reply of(final Outcome outcome) {
        return new Reply(outcome, 0, 0, NOTHING);
    }

    /** The outcome; never {@link Outcome#ACCEPTED}. */
    public Outcome outcome() {
        return outcome;
    }

    /**
     * Returns the entry's index if the command was executed; the last applied index if a read was
     * answered; else 0.
     */
    public long index() {
        return index;
    }

    /** The leader as far as the node knows; 0 if it knows none. */
    public int leaderId() {
        return leaderId;
    }

    /**
     * Which circuit breaker refused the request, if the outcome is {@link Outcome#OVERLOADED}; else
     * null.
     */
    public Overload overload() {
        return outcome == Outcome.OVERLOADED
                ? Overload.read(new UnsafeBuffer(bytes), bytes.length) : null;
    }

    /**
     * Returns the state machine's reply if the command was committed or the read answered; the
     * reason as text if the request was refused.
     */
    public byte[] bytes() {
        return bytes;
    }

    /** The state machine's reply as text in UTF-8. */
    public String text() {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    @Override
    public String toString() {
        return outcome + " index=" + index + " leader=" + leaderId + (overload() == null
                ? " '" + text() + "'" : " " + overload());
    }
}
