package io.quorate.internal.messages;

import io.quorate.internal.frames.Crc32c;
import io.quorate.internal.frames.MessageType;
import io.quorate.wire.Message;
import org.agrona.DirectBuffer;

/**
 * A chunk of the leader's snapshot, for a member that lacks entries which the leader no longer has
 * (§7).
 * <pre>
 *  0                40               48               56               64               72
 *  +----------------+----------------+----------------+----------------+----------------+
 *  |     header     |      term      |   lastIndex    |    lastTerm    |     length     |
 *  +----------------+----------------+----------------+----------------+----------------+
 *  |     digest     |     offset     |     round      |   promiseNs    | crc32c |   0    |
 *  +----------------+----------------+----------------+----------------+-----------------+
 *  |  bytes of it ...
 *  +- 112
 * </pre>
 * {@code lastIndex}, {@code length} and {@code digest} identify a snapshot, so that a new leader
 * with the same one can continue the transfer. The checksum covers the bytes of this chunk: a
 * damaged chunk is sent again alone. Chunks travel on the bulk lane, after entries.
 */
public final class InstallSnapshot extends Message {
    static final int LENGTH_FIXED = MessageType.fixedLength(MessageType.INSTALL_SNAPSHOT);
    private static final int LAST_INDEX = 48;
    private static final int LAST_TERM = 56;
    private static final int SNAPSHOT_LENGTH = 64;
    private static final int DIGEST = 72;
    private static final int OFFSET = 80;
    private static final int ROUND = 88;
    private static final int PROMISE_NS = 96;
    private static final int BODY_CRC = 104;

    /** Creates a flyweight that wraps received frames. */
    public InstallSnapshot() {
        super(MessageType.INSTALL_SNAPSHOT, LENGTH_FIXED);
    }

    /** Creates a message with a buffer of its own, to be filled and sent. */
    public static InstallSnapshot allocated() {
        return withOwnBuffer(new InstallSnapshot());
    }

    /** The index of the snapshot's last entry. */
    public long lastIndex() {
        return getLong(LAST_INDEX);
    }

    /** The term of the snapshot's last entry. */
    public long lastTerm() {
        return getLong(LAST_TERM);
    }

    /** The length of the whole snapshot in bytes. */
    public long length() {
        return getLong(SNAPSHOT_LENGTH);
    }

    /** Returns the digest, which tells this snapshot from others with the same last entry. */
    public long digest() {
        return getLong(DIGEST);
    }

    /** Where in the snapshot this chunk starts. */
    public long offset() {
        return getLong(OFFSET);
    }

    /** The leader's newest heartbeat round; a reply acknowledges all rounds up to it. */
    public long round() {
        return getLong(ROUND);
    }

    /**
     * How long the receiver promises to vote for no other candidate; 0 while lease reads are off.
     */
    public long promiseNs() {
        return getLong(PROMISE_NS);
    }

    /** Whether the chunk is intact. */
    public boolean isBodySound() {
        return getLong(BODY_CRC) == Integer.toUnsignedLong(bodyCrc());
    }

    /** Sets the checksum of the chunk that will be sent with this message. */
    public InstallSnapshot body(final DirectBuffer bytes, final int offset, final int length) {
        putLong(BODY_CRC, Integer.toUnsignedLong(Crc32c.of(bytes, offset, length)));
        return this;
    }

    /** Sets the term. */
    public InstallSnapshot term(final long term) {
        putTerm(term);
        return this;
    }

    /** Sets {@link #lastIndex} and {@link #lastTerm}. */
    public InstallSnapshot last(final long index, final long term) {
        putLong(LAST_INDEX, index);
        putLong(LAST_TERM, term);
        return this;
    }

    /** Sets {@link #length} and {@link #digest}. */
    public InstallSnapshot content(final long length, final long digest) {
        putLong(SNAPSHOT_LENGTH, length);
        putLong(DIGEST, digest);
        return this;
    }

    /** Sets {@link #offset}. */
    public InstallSnapshot offset(final long offset) {
        putLong(OFFSET, offset);
        return this;
    }

    /** Sets {@link #round}. */
    public InstallSnapshot round(final long round) {
        putLong(ROUND, round);
        return this;
    }

    /** Sets {@link #promiseNs}. */
    public InstallSnapshot promiseNs(final long promiseNs) {
        putLong(PROMISE_NS, promiseNs);
        return this;
    }
}
