package io.quorate.wire;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.internal.frames.Crc32c;
import io.quorate.internal.frames.History;
import io.quorate.internal.frames.MessageType;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The common header of all messages between members, and between clients and members.
 * <pre>
 *  0        4    5    6        8    9    10   11  12       16       20       24               32
 *  +--------+----+----+--------+----+----+--------+--------+--------+--------+----------------+--
 *  | length | v  |type| flags  |new |com |sur |rec|  from  | incarn.| crc32c |   cluster id   |
 *  +--------+----+----+--------+----+----+--------+--------+--------+--------+----------------+--
 *  |cluster identity|  term ...
 *  +----------------+---------- 40
 * </pre>
 * <ul>
 * <li>{@code length} is that of the whole frame, with the body.
 * <li>{@code v} is the wire version of this frame, {@code new} the newest version that the sender
 * supports. Versions 4 to 8 have the same fields. A frame has a version above 4 only if older
 * builds must drop it, see {@link #version}.
 * <li>{@code incarnation} is a random number that the sender draws when it opens its storage. What
 * is remembered of a peer is valid for one incarnation.
 * <li>The cluster id is set by users. The cluster identity is a random number from the cluster's
 * log, 0 while unknown; {@code com} is 1 if its entry is known to be committed.
 * <li>{@code rec} counts how often {@code recover --members} has replaced the history in the
 * sender's log. Between a client and a member, {@code sur} marks the survivors of the last time.
 * <li>The checksum covers the header (except itself) and the fixed fields of the message; entries
 * in a body have their own. It detects damage, not attacks.
 * </ul>
 *
 * <p>A message is a flyweight: it wraps a received frame, or has a buffer of its own that is filled
 * and sent again and again. Not thread safe.
 */
public abstract class Message {
    /** The length of the header in bytes. */
    public static final int HEADER_LENGTH = 40;
    /** The oldest wire version that is read. Frames carry it unless old builds must drop them. */
    public static final byte VERSION = 4;
    /** The newest wire version that this build writes and reads. */
    public static final byte NEWEST_VERSION = 8;

    static final int LENGTH = 0;
    static final int VERSION_AT = 4;
    static final int TYPE = 5;
    static final int FLAGS = 6;
    static final int NEWEST_VERSION_AT = 8;
    static final int IDENTITY_COMMITTED = 9;
    static final int SURVIVORS = 10;
    static final int RECOVERIES = 11;
    static final int FROM = 12;
    static final int INCARNATION = 16;
    static final int CRC = 20;
    static final int CLUSTER_ID = 24;
    static final int CLUSTER_IDENTITY = 32;
    static final int TERM = 40;

    private final UnsafeBuffer buffer = new UnsafeBuffer(0, 0);
    private final int type;
    private final int fixedLength;

    /** Creates a flyweight for a type whose header and fixed fields have that length. */
    protected Message(final int type, final int fixedLength) {
        this.type = type;
        this.fixedLength = fixedLength;
    }

    /** The result of {@link #validate}. */
    public enum Validity {
        /** Complete, intact, of this version and of a known type: it may be wrapped. */
        SOUND,
        /** Too short for its type, of an impossible length, or of an unknown type. */
        MALFORMED,
        /** Of a wire version that this build does not support. */
        UNKNOWN_VERSION,
        /** Damaged: its checksum does not match. */
        CORRUPT,
        /** From a cluster with another id. */
        WRONG_CLUSTER
    }

    /**
     * Checks a received frame completely before any of its fields is used. Reads nothing beyond
     * {@code length} and never throws.
     *
     * @param clusterId the id of the receiver's cluster
     */
    public static Validity validate(final DirectBuffer frame, final int offset, final int length,
            final long clusterId) {
        if (length < HEADER_LENGTH || offset < 0 || offset > frame.capacity() - length) {
            return Validity.MALFORMED;
        }
        final byte version = frame.getByte(offset + VERSION_AT);
        if (version < VERSION || version > NEWEST_VERSION) {
            return Validity.UNKNOWN_VERSION;
        }
        final int fixedLength = MessageType.fixedLength(frame.getByte(offset + TYPE));
        if (fixedLength < 0 || length < fixedLength
                || frame.getInt(offset + LENGTH, LITTLE_ENDIAN) != length
                || length > fixedLength && !MessageType.hasBody(frame.getByte(offset + TYPE))) {
            return Validity.MALFORMED;
        }
        if (frame.getInt(offset + CRC, LITTLE_ENDIAN) != checksum(frame, offset, fixedLength)) {
            return Validity.CORRUPT;
        }
        return frame.getLong(offset + CLUSTER_ID, LITTLE_ENDIAN) == clusterId
                ? Validity.SOUND : Validity.WRONG_CLUSTER;
    }

    /** The type of a frame that passed {@link #validate}. */
    public static int typeOf(final DirectBuffer frame, final int offset) {
        return frame.getByte(offset + TYPE);
    }

    /** The cluster id of a frame that has at least {@link #HEADER_LENGTH} bytes, unchecked. */
    public static long clusterIdOf(final DirectBuffer frame, final int offset) {
        return frame.getLong(offset + CLUSTER_ID, LITTLE_ENDIAN);
    }

    /** The sender of a frame that has at least {@link #HEADER_LENGTH} bytes, unchecked. */
    public static int senderOf(final DirectBuffer frame, final int offset) {
        return frame.getInt(offset + FROM, LITTLE_ENDIAN);
    }

    private static int checksum(final DirectBuffer frame, final int offset, final int fixed) {
        return Crc32c.extend(Crc32c.of(frame, offset, CRC), frame, offset + CRC + 4,
                fixed - CRC - 4);
    }

    /** Wraps a frame that passed {@link #validate}, without copying it. */
    public final void wrap(final DirectBuffer frame, final int offset, final int length) {
        buffer.wrap(frame, offset, length);
    }

    /** Gives the flyweight a zeroed buffer of its own. */
    protected final void allocate() {
        buffer.wrap(new byte[fixedLength]);
        buffer.putByte(VERSION_AT, VERSION);
        buffer.putByte(TYPE, (byte) type);
        buffer.putByte(NEWEST_VERSION_AT, NEWEST_VERSION);
    }

    /**
     * Sets the fields that identify the sender. A reused message needs this only once.
     *
     * @param incarnation identifies this opening of the sender's storage
     */
    public final void speaker(final long clusterId, final int from, final int incarnation) {
        buffer.putLong(CLUSTER_ID, clusterId, LITTLE_ENDIAN);
        buffer.putInt(FROM, from, LITTLE_ENDIAN);
        buffer.putInt(INCARNATION, incarnation, LITTLE_ENDIAN);
    }

    /**
     * Sets the identity of the sender's cluster.
     *
     * @param identity    the random number from its log; 0 if unknown
     * @param isCommitted whether the entry with it is known to be committed
     */
    public final void cluster(final long identity, final boolean isCommitted) {
        buffer.putLong(CLUSTER_IDENTITY, identity, LITTLE_ENDIAN);
        buffer.putByte(IDENTITY_COMMITTED, (byte) (isCommitted ? 1 : 0));
    }

    /**
     * Completes a filled message: sets its checksum, and its length including {@code bodyLength}.
     */
    public final void seal(final int bodyLength) {
        buffer.putInt(LENGTH, fixedLength + bodyLength, LITTLE_ENDIAN);
        buffer.putInt(CRC, checksum(buffer, 0, fixedLength), LITTLE_ENDIAN);
    }

    /** The header and fixed fields to send: {@link #fixedLength} bytes from 0 on. */
    public final MutableDirectBuffer buffer() {
        return buffer;
    }

    /** The length of the header and the fixed fields in bytes. */
    public final int fixedLength() {
        return fixedLength;
    }

    /** The length of the body in bytes. */
    public final int bodyLength() {
        return buffer.capacity() - fixedLength;
    }

    /** Returns the message type, which a transport passes on unchanged. */
    public final int type() {
        return type;
    }

    /** The id of the sending member. */
    public final int from() {
        return buffer.getInt(FROM, LITTLE_ENDIAN);
    }

    /** The random number that the sender drew when it opened its storage. */
    public final int incarnation() {
        return buffer.getInt(INCARNATION, LITTLE_ENDIAN);
    }

    /** The newest wire version that the sender supports. */
    public final int newestVersion() {
        return buffer.getByte(NEWEST_VERSION_AT);
    }

    /** The wire version of this frame. Only votes, entries and snapshots raise it. */
    public final int version() {
        return buffer.getByte(VERSION_AT);
    }

    /** Sets {@link #version}. Builds that do not support it drop the frame unread. */
    public final void version(final int version) {
        buffer.putByte(VERSION_AT, (byte) version);
    }

    /**
     * Returns the random number that identifies the sender's cluster, from its log; 0 if unknown.
     */
    public final long clusterIdentity() {
        return buffer.getLong(CLUSTER_IDENTITY, LITTLE_ENDIAN);
    }

    /** Whether the sender knows that the entry with {@link #clusterIdentity} is committed. */
    public final boolean isIdentityCommitted() {
        return buffer.getByte(IDENTITY_COMMITTED) == 1;
    }

    /**
     * Returns the cluster and the history of the sender.
     *
     * @hidden
     */
    @SuppressWarnings("exports")
    public final History history() {
        return new History(clusterIdentity(), Byte.toUnsignedInt(buffer.getByte(RECOVERIES)),
                isOfRaft() ? 0 : buffer.getByte(SURVIVORS));
    }

    /**
     * Whether {@link #history()} equals that one. Allocates nothing.
     *
     * @hidden
     */
    @SuppressWarnings("exports")
    public final boolean has(final History history) {
        return clusterIdentity() == history.cluster()
                && buffer.getByte(RECOVERIES) == (byte) history.recoveries()
                && (isOfRaft() || buffer.getByte(SURVIVORS) == history.survivors());
    }

    /**
     * Sets {@link #history()} and {@link #isIdentityCommitted}.
     *
     * @hidden
     */
    @SuppressWarnings("exports")
    public final void history(final History history, final boolean isCommitted) {
        cluster(history.cluster(), isCommitted);
        buffer.putByte(RECOVERIES, (byte) history.recoveries());
        if (!isOfRaft()) {
            buffer.putByte(SURVIVORS, (byte) history.survivors());
        }
    }

    /** Whether this is a message between members, not one from or to a client. */
    public final boolean isOfRaft() {
        return type < MessageType.CLIENT_REQUEST;
    }

    /** The sender's term. */
    public final long term() {
        return getLong(TERM);
    }

    /** Sets the sender's term. */
    public final void putTerm(final long term) {
        putLong(TERM, term);
    }

    /** Whether a bit of the flags is set. */
    protected final boolean flag(final int bit) {
        return (flags() & bit) != 0;
    }

    /** Returns the header's flags as a mask of 16 bits. */
    protected final int flags() {
        return buffer.getShort(FLAGS, LITTLE_ENDIAN) & 0xFFFF;
    }

    /** Sets all flags. */
    protected final void putFlags(final int flags) {
        buffer.putShort(FLAGS, (short) flags, LITTLE_ENDIAN);
    }

    /** Sets or clears a bit of the flags. */
    protected final void putFlag(final int bit, final boolean on) {
        putFlags(on ? flags() | bit : flags() & ~bit);
    }

    /**
     * Returns the message, with a zeroed buffer of its own.
     *
     * @hidden
     */
    public static <M extends Message> M withOwnBuffer(final M message) {
        message.allocate();
        return message;
    }

    /** Computes the checksum of a received body. */
    protected final int bodyCrc() {
        return Crc32c.of(buffer, fixedLength, bodyLength());
    }

    protected final int getInt(final int at) {
        return buffer.getInt(at, LITTLE_ENDIAN);
    }

    protected final void putInt(final int at, final int value) {
        buffer.putInt(at, value, LITTLE_ENDIAN);
    }

    /** Reads a fixed field. */
    protected final long getLong(final int at) {
        return buffer.getLong(at, LITTLE_ENDIAN);
    }

    /** Writes a fixed field. */
    protected final void putLong(final int at, final long value) {
        buffer.putLong(at, value, LITTLE_ENDIAN);
    }
}
