package io.quorate.internal.messages;

import io.quorate.internal.frames.MessageType;
import io.quorate.wire.Message;

/**
 * A leader's request that the receiver start an election at once and take over (thesis §3.10). The
 * leader gives up its lease for the rest of the term. As a <i>resignation</i>, it goes to all
 * members instead, and says that the leader has stepped down without choosing a successor.
 * <pre>
 *  0                40               48               56
 *  +----------------+----------------+----------------+
 *  |     header     |      term      |   lastIndex    |
 *  +----------------+----------------+----------------+
 * </pre>
 */
public final class TimeoutNow extends Message {
    static final int LENGTH_FIXED = MessageType.fixedLength(MessageType.TIMEOUT_NOW);
    private static final int RESIGNATION = 1;
    private static final int LAST_INDEX = 48;

    /** Creates a flyweight that wraps received frames. */
    public TimeoutNow() {
        super(MessageType.TIMEOUT_NOW, LENGTH_FIXED);
    }

    /** Creates a message with a buffer of its own, to be filled and sent. */
    public static TimeoutNow allocated() {
        return withOwnBuffer(new TimeoutNow());
    }

    /**
     * The leader's last entry. A member with a shorter log ignores the request, as it could not
     * win.
     */
    public long lastIndex() {
        return getLong(LAST_INDEX);
    }

    /** Whether the sender has stepped down, and asks nobody in particular to take over. */
    public boolean isResignation() {
        return flag(RESIGNATION);
    }

    /** Makes this a resignation. */
    public TimeoutNow resignation() {
        putFlag(RESIGNATION, true);
        return this;
    }

    /** Sets the term. */
    public TimeoutNow term(final long term) {
        putTerm(term);
        return this;
    }

    /** Sets {@link #lastIndex}. */
    public TimeoutNow lastIndex(final long lastIndex) {
        putLong(LAST_INDEX, lastIndex);
        return this;
    }
}
