package io.quorate.wire;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.internal.frames.Crc32c;
import io.quorate.internal.frames.EntryType;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * One or more log entries, with the same bytes on the wire and on disk, so that frames are sent
 * from log memory and stored as received.
 * <pre>
 *  0        4        8           13     15     16
 *  +--------+--------+-----------+------+------+-----------+-----
 *  | length | crc32c |   term    | more | type |  payload  | 0..
 *  +--------+--------+-----------+------+------+-----------+-----
 * </pre>
 * {@code length} is that of the payload; a frame is padded with zeros to a multiple of 8 bytes. The
 * checksum covers everything from the term to the end of the payload. The index is not stored, as
 * every reader knows which entry to expect. It is part of the checksum, so that no other entry is
 * taken for that one. Terms are below 2<sup>40</sup>.
 *
 * <p>Commands that a leader appends together share a frame, with one header and checksum. The
 * payload is then a run of commands, after the session header if they belong to a session, and
 * {@code more} is the number of entries after the first. Each has its own index; all of them are
 * stored or none. All methods are static and thread safe.
 */
public final class EntryFrame {
    /** The length of the header in bytes. */
    public static final int HEADER_LENGTH = 16;
    /** Frames start at multiples of this. */
    public static final int ALIGNMENT = 8;
    /** The head of a payload that is all in one piece. */
    public static final DirectBuffer NO_HEAD = new UnsafeBuffer(new byte[0]);

    private static final int LENGTH = 0;
    private static final int CRC = 4;
    private static final int TERM = 8;
    private static final int TYPE = 15;
    private static final int TERM_BITS = 40;
    private static final int MORE_BITS = 16;
    private static final long TERM_MASK = (1L << TERM_BITS) - 1;
    private static final int MORE_MASK = (1 << MORE_BITS) - 1;

    private EntryFrame() {
    }

    /** The length of a frame with a payload of that length. */
    public static int frameLength(final int payloadLength) {
        return BitUtil.align(HEADER_LENGTH + payloadLength, ALIGNMENT);
    }

    /** Packs term, type and number of entries into the {@code kind} argument of {@link #write}. */
    public static long kind(final long term, final int type, final int count) {
        return ((long) type << MORE_BITS | count - 1) << TERM_BITS | term;
    }

    /** Writes the frame of one entry and returns its length; the target must have room for it. */
    public static int write(final MutableDirectBuffer target, final int at, final long index,
            final long term, final int type, final DirectBuffer payload, final int offset,
            final int length) {
        return write(target, at, index, kind(term, type, 1), payload, offset, length);
    }

    /** Writes a frame of several entries, the first at {@code index}; see {@link #kind}. */
    public static int write(final MutableDirectBuffer target, final int at, final long index,
            final long kind, final DirectBuffer payload, final int offset, final int length) {
        return write(target, at, index, kind, NO_HEAD, payload, offset, length);
    }

    /** Writes a frame whose payload is {@code head}, then the body. */
    public static int write(final MutableDirectBuffer target, final int at, final long index,
            final long kind, final DirectBuffer head,
            final DirectBuffer body, final int offset, final int bodyLength) {
        final int length = head.capacity() + bodyLength;
        final int frameLength = frameLength(length);
        target.putLong(at + frameLength - ALIGNMENT, 0L);   // padding; the payload may overwrite it
        target.putLong(at + TERM, kind, LITTLE_ENDIAN);
        if (head.capacity() > 0) {
            target.putBytes(at + HEADER_LENGTH, head, 0, head.capacity());
        }
        target.putBytes(at + HEADER_LENGTH + head.capacity(), body, offset, bodyLength);
        final long crc = checksum(target, at, index, length);
        target.putLong(at + LENGTH, crc << Integer.SIZE | length, LITTLE_ENDIAN);
        return frameLength;
    }

    private static int checksum(final DirectBuffer buffer, final int at, final long index,
            final int length) {
        return Crc32c.of(buffer, at + TERM, HEADER_LENGTH - TERM + length) ^ Long.hashCode(index);
    }

    /**
     * Validates the frame at {@code at}, and returns its length. Returns -1 if it is incomplete,
     * damaged, of an unknown type, or does not begin with entry {@code index}. Never throws, and
     * reads nothing at or beyond {@code limit}.
     */
    public static int check(final DirectBuffer buffer, final int at, final int limit,
            final long index) {
        if (at < 0 || limit > buffer.capacity() || limit - at < HEADER_LENGTH) {
            return -1;
        }
        final long head = buffer.getLong(at + LENGTH, LITTLE_ENDIAN);
        final int length = (int) head;
        if (length < 0 || length > limit - at - HEADER_LENGTH) {
            return -1;
        }
        final int frameLength = frameLength(length);
        final boolean isSound = frameLength <= limit - at
                && EntryType.isKnown(type(buffer, at), count(buffer, at))
                && (int) (head >>> Integer.SIZE) == checksum(buffer, at, index, length);
        return isSound ? frameLength : -1;
    }

    /** The length of a frame that passed {@link #check}, with its padding. */
    public static int frameLengthAt(final DirectBuffer buffer, final int at) {
        return frameLength(payloadLength(buffer, at));
    }

    /** The length of the payload in bytes. */
    public static int payloadLength(final DirectBuffer buffer, final int at) {
        return buffer.getInt(at + LENGTH, LITTLE_ENDIAN);
    }

    /** The checksum of the frame, which also depends on the index. */
    public static int crc(final DirectBuffer buffer, final int at) {
        return buffer.getInt(at + CRC, LITTLE_ENDIAN);
    }

    /** The number of entries in the frame; 1 to 65536. */
    public static int count(final DirectBuffer buffer, final int at) {
        return (buffer.getInt(at + TERM + Integer.BYTES, LITTLE_ENDIAN) >>> TERM_BITS - Integer.SIZE
                & MORE_MASK) + 1;
    }

    /** The term in which a leader appended the entries. */
    public static long term(final DirectBuffer buffer, final int at) {
        return buffer.getLong(at + TERM, LITTLE_ENDIAN) & TERM_MASK;
    }

    /** Returns the entry type, which a storage stores unchanged. */
    public static int type(final DirectBuffer buffer, final int at) {
        return buffer.getByte(at + TYPE) & 0xFF;
    }
}
