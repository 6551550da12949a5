package io.quorate.internal.messages;

import io.quorate.internal.frames.MessageType;
import io.quorate.wire.Message;

/**
 * The reply to a {@link Check}: whether the sender leads, or follows, as expected in that term, and
 * whether it is healthy.
 * <pre>
 *  0                40               48               56
 *  +----------------+----------------+----------------+
 *  |     header     |      term      |     number     |
 *  +----------------+----------------+----------------+
 * </pre>
 */
public final class CheckReply extends Message {
    static final int LENGTH_FIXED = MessageType.fixedLength(MessageType.CHECK_REPLY);
    private static final int OF_FOLLOWER = 1;
    private static final int GOOD = 2;
    private static final int UNHEALTHY = 4;
    private static final int NUMBER = 48;

    /** Creates a flyweight that wraps received frames. */
    public CheckReply() {
        super(MessageType.CHECK_REPLY, LENGTH_FIXED);
    }

    /** Creates a message with a buffer of its own, to be filled and sent. */
    public static CheckReply allocated() {
        return withOwnBuffer(new CheckReply());
    }

    /** Whether this is the reply of a follower to its leader. */
    public boolean isOfFollower() {
        return flag(OF_FOLLOWER);
    }

    /** Whether the sender confirms its expected role, leader or follower, in the check's term. */
    public boolean isGood() {
        return flag(GOOD);
    }

    /** Whether the sender is not healthy enough to lead. */
    public boolean isUnhealthy() {
        return flag(UNHEALTHY);
    }

    /** The number of the check. */
    public long number() {
        return getLong(NUMBER);
    }

    /** Sets {@link #number} and {@link #isOfFollower}. */
    public CheckReply to(final long number, final boolean ofFollower) {
        putLong(NUMBER, number);
        putFlag(OF_FOLLOWER, ofFollower);
        return this;
    }

    /** Sets {@link #isGood}. */
    public CheckReply good(final boolean good) {
        putFlag(GOOD, good);
        return this;
    }

    /** Sets {@link #isUnhealthy}. */
    public CheckReply unhealthy(final boolean unhealthy) {
        putFlag(UNHEALTHY, unhealthy);
        return this;
    }

    /** Sets the term. */
    public CheckReply term(final long term) {
        putTerm(term);
        return this;
    }
}
