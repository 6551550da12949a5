package io.quorate.internal.messages;

import io.quorate.internal.frames.MessageType;
import io.quorate.wire.Message;

/**
 * A follower's request for a read index (thesis §6.4).
 * <pre>
 *  0                40               48               56
 *  +----------------+----------------+----------------+
 *  |     header     |      term      |     number     |
 *  +----------------+----------------+----------------+
 * </pre>
 * Numbers only rise, also after a restart of the follower. One reply confirms all reads that had
 * arrived before the request was first sent.
 */
public final class ReadRequest extends Message {
    static final int LENGTH_FIXED = MessageType.fixedLength(MessageType.READ_REQUEST);
    private static final int BY_LEASE = 1;
    private static final int NUMBER = 48;

    /** Creates a flyweight that wraps received frames. */
    public ReadRequest() {
        super(MessageType.READ_REQUEST, LENGTH_FIXED);
    }

    /** Creates a message with a buffer of its own, to be filled and sent. */
    public static ReadRequest allocated() {
        return withOwnBuffer(new ReadRequest());
    }

    /** Whether the leader may answer by its lease; otherwise it needs a heartbeat round. */
    public boolean isByLease() {
        return flag(BY_LEASE);
    }

    /** The number of this request, which the reply repeats. */
    public long number() {
        return getLong(NUMBER);
    }

    /** Sets {@link #isByLease}. */
    public ReadRequest byLease(final boolean byLease) {
        putFlag(BY_LEASE, byLease);
        return this;
    }

    /** Sets the term. */
    public ReadRequest term(final long term) {
        putTerm(term);
        return this;
    }

    /** Sets {@link #number}. */
    public ReadRequest number(final long number) {
        putLong(NUMBER, number);
        return this;
    }
}
