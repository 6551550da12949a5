package io.quorate.internal.messages;

import io.quorate.internal.frames.MessageType;
import io.quorate.wire.Message;

/**
 * Reports how much of a snapshot a member has written, and so which bytes it needs next.
 * <pre>
 *  0                40               48               56               64
 *  +----------------+----------------+----------------+----------------+
 *  |     header     |      term      |   lastIndex    |     digest     |
 *  +----------------+----------------+----------------+----------------+
 *  |     needed     |     round      |    identity    |
 *  +----------------+----------------+----------------+ 88
 * </pre>
 * An {@link AppendReply} reports that the snapshot is installed.
 */
public final class SnapshotReply extends Message {
    static final int LENGTH_FIXED = MessageType.fixedLength(MessageType.SNAPSHOT_REPLY);
    private static final int GAP = 1;
    private static final int LAST_INDEX = 48;
    private static final int DIGEST = 56;
    private static final int NEEDED = 64;
    private static final int ROUND = 72;
    private static final int IDENTITY = 80;

    /** Creates a flyweight that wraps received frames. */
    public SnapshotReply() {
        super(MessageType.SNAPSHOT_REPLY, LENGTH_FIXED);
    }

    /** Creates a message with a buffer of its own, to be filled and sent. */
    public static SnapshotReply allocated() {
        return withOwnBuffer(new SnapshotReply());
    }

    /** The index of the snapshot's last entry. */
    public long lastIndex() {
        return getLong(LAST_INDEX);
    }

    /** The digest of the snapshot. */
    public long digest() {
        return getLong(DIGEST);
    }

    /**
     * Returns the offset of the bytes that the follower needs next; it has written all before it.
     */
    public long needed() {
        return getLong(NEEDED);
    }

    /** Whether bytes beyond the needed offset have arrived, which shows that some were lost. */
    public boolean isGap() {
        return flag(GAP);
    }

    /** The newest heartbeat round that the member has received. */
    public long round() {
        return getLong(ROUND);
    }

    /** The identity of the sender's storage. */
    public long identity() {
        return getLong(IDENTITY);
    }

    /** Sets the term. */
    public SnapshotReply term(final long term) {
        putTerm(term);
        return this;
    }

    /** Sets {@link #lastIndex} and {@link #digest}. */
    public SnapshotReply snapshot(final long lastIndex, final long digest) {
        putLong(LAST_INDEX, lastIndex);
        putLong(DIGEST, digest);
        return this;
    }

    /** Sets {@link #needed} and {@link #isGap}. */
    public SnapshotReply needed(final long offset, final boolean isGap) {
        putLong(NEEDED, offset);
        putFlag(GAP, isGap);
        return this;
    }

    /** Sets {@link #round}. */
    public SnapshotReply round(final long round) {
        putLong(ROUND, round);
        return this;
    }

    /** Sets {@link #identity}. */
    public SnapshotReply identity(final long identity) {
        putLong(IDENTITY, identity);
        return this;
    }
}
