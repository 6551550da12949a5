package io.quorate.internal.messages;

import io.quorate.internal.frames.MessageType;
import io.quorate.wire.Message;

/**
 * The leader's reply to a {@link ReadRequest}: the follower may answer its reads once it has
 * applied the entry at {@code readIndex} (thesis §6.4).
 * <pre>
 *  0                40               48               56               64
 *  +----------------+----------------+----------------+----------------+
 *  |     header     |      term      |     number     |   readIndex    |
 *  +----------------+----------------+----------------+----------------+
 * </pre>
 */
public final class ReadReply extends Message {
    static final int LENGTH_FIXED = MessageType.fixedLength(MessageType.READ_REPLY);
    private static final int NUMBER = 48;
    private static final int READ_INDEX = 56;

    /** Creates a flyweight that wraps received frames. */
    public ReadReply() {
        super(MessageType.READ_REPLY, LENGTH_FIXED);
    }

    /** Creates a message with a buffer of its own, to be filled and sent. */
    public static ReadReply allocated() {
        return withOwnBuffer(new ReadReply());
    }

    /** The number of the read request that this reply answers. */
    public long number() {
        return getLong(NUMBER);
    }

    /** Returns the committed index that the follower must apply before it answers the read. */
    public long readIndex() {
        return getLong(READ_INDEX);
    }

    /** Sets the term. */
    public ReadReply term(final long term) {
        putTerm(term);
        return this;
    }

    /** Sets {@link #number}. */
    public ReadReply number(final long number) {
        putLong(NUMBER, number);
        return this;
    }

    /** Sets {@link #readIndex}. */
    public ReadReply readIndex(final long readIndex) {
        putLong(READ_INDEX, readIndex);
        return this;
    }
}
