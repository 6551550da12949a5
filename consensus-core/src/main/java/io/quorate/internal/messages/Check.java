package io.quorate.internal.messages;

import io.quorate.internal.frames.MessageType;
import io.quorate.wire.Message;

/**
 * A health check: a follower asks whether its leader still leads, or a leader whether a follower
 * still follows.
 * <pre>
 *  0                40               48               56
 *  +----------------+----------------+----------------+
 *  |     header     |      term      |     number     |
 *  +----------------+----------------+----------------+
 * </pre>
 */
public final class Check extends Message {
    static final int LENGTH_FIXED = MessageType.fixedLength(MessageType.CHECK);
    private static final int OF_FOLLOWER = 1;
    private static final int PROBE = 2;
    private static final int NUMBER = 48;

    /** Creates a flyweight that wraps received frames. */
    public Check() {
        super(MessageType.CHECK, LENGTH_FIXED);
    }

    /** Creates a message with a buffer of its own, to be filled and sent. */
    public static Check allocated() {
        return withOwnBuffer(new Check());
    }

    /** True if a leader checks a follower; false if a follower checks its leader. */
    public boolean isOfFollower() {
        return flag(OF_FOLLOWER);
    }

    /**
     * Whether this check only asks which member listens at an address; an {@link AddressReport}
     * answers it.
     */
    public boolean isProbe() {
        return flag(PROBE);
    }

    /** Makes this a {@linkplain #isProbe probe}. */
    public Check probe() {
        putFlag(PROBE, true);
        return this;
    }

    /** The number of this check, which the reply repeats. */
    public long number() {
        return getLong(NUMBER);
    }

    /** Sets {@link #isOfFollower}. */
    public Check ofFollower(final boolean ofFollower) {
        putFlag(OF_FOLLOWER, ofFollower);
        return this;
    }

    /** Sets the term. */
    public Check term(final long term) {
        putTerm(term);
        return this;
    }

    /** Sets {@link #number}. */
    public Check number(final long number) {
        putLong(NUMBER, number);
        return this;
    }
}
