package io.quorate.storage.segment;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.internal.frames.Crc32c;
import io.quorate.wire.EntryFrame;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The entries that one duty cycle appended, as they lie in a segment: a header and entry frames.
 * <pre>
 *  0        4        8        12       16               24
 *  +--------+--------+--------+--------+----------------+
 *  | length | crc32c |segment |position|    identity    |
 *  +--------+--------+--------+--------+----------------+---------------+----------------+
 *  |  first index    |   last index    |  term before   | durable index |   frames ...
 *  +-----------------+-----------------+----------------+---------------+----------------+
 *  24               32                40               48              56
 * </pre>
 * {@code length} counts all bytes and is stored last; 0 means not published. {@code crc32c} covers
 * the header from {@code segment} on. Each frame has a checksum of its own, and the frames must
 * fill the length exactly.
 *
 * <p>{@code segment}, {@code position} and the storage's {@code identity} tell where the batch
 * belongs, so that a misplaced one is noticed. {@code term before} is the term of the entry before
 * the first. {@code durable index} is the last entry that the log knew to be durable when it
 * published the batch. A batch without entries has a last index one below its first.
 *
 * <p>If {@code term before} is negative, the log begins anew with this batch and everything written
 * before it is void. The term is stored as its bitwise complement then.
 *
 * <p>Format 2 is for files that still hold the bytes of an earlier segment, where a lost sector
 * shows old frames instead of zeros. It adds 2 to {@code position}, and {@code crc32c} covers
 * {@code length} too. In place of {@code last index} stand the number of entries and a digest of
 * the frames' checksums, 4 bytes each. One segment may hold batches of both formats.
 *
 * <p>Static and thread safe.
 */
public final class Batch {
    /** Bytes before the first frame. */
    public static final int HEADER_LENGTH = 56;
    /** Offset of the length, which {@link OpenSegment#publish} stores. */
    public static final int LENGTH = 0;

    private static final int CRC = 4;
    private static final int SEGMENT = 8;
    private static final int POSITION = 12;
    private static final int IDENTITY = 16;
    private static final int FIRST_INDEX = 24;
    private static final int LAST_INDEX = 32;
    private static final int ENTRIES = 32;
    private static final int DIGEST = 36;
    private static final int TERM_BEFORE = 40;
    private static final int DURABLE_INDEX = 48;
    private static final int FORMAT_2 = 2;

    private Batch() {
    }

    /**
     * Writes the format 1 header of a batch at {@code position} in its segment, except for the
     * length.
     */
    static void seal(final MutableDirectBuffer batch, final int position, final int segment,
            final long identity, final long firstIndex, final long lastIndex,
            final long termBefore, final long durableIndex) {
        batch.putInt(SEGMENT, segment, LITTLE_ENDIAN);
        batch.putInt(POSITION, position, LITTLE_ENDIAN);
        batch.putLong(IDENTITY, identity, LITTLE_ENDIAN);
        batch.putLong(FIRST_INDEX, firstIndex, LITTLE_ENDIAN);
        batch.putLong(LAST_INDEX, lastIndex, LITTLE_ENDIAN);
        batch.putLong(TERM_BEFORE, termBefore, LITTLE_ENDIAN);
        batch.putLong(DURABLE_INDEX, durableIndex, LITTLE_ENDIAN);
        batch.putInt(CRC, checksum(batch, 0), LITTLE_ENDIAN);
    }

    /**
     * Converts a completed header to format 2, whose checksum also covers the batch's
     * {@code length} and {@code digest}.
     */
    static void vouch(final MutableDirectBuffer batch, final int length, final int digest) {
        batch.putInt(ENTRIES, (int) (lastIndex(batch, 0) - firstIndex(batch, 0) + 1),
                LITTLE_ENDIAN);
        batch.putInt(DIGEST, digest, LITTLE_ENDIAN);
        batch.putInt(POSITION, batch.getInt(POSITION, LITTLE_ENDIAN) | FORMAT_2, LITTLE_ENDIAN);
        batch.putInt(CRC, checksum(batch, 0) ^ length, LITTLE_ENDIAN);
    }

    /**
     * Copies a batch, from one of its frames on, and keeps its format.
     *
     * @param copy exactly as long as the new batch
     * @param position where the new batch lies in its segment
     */
    static void copy(final DirectBuffer memory, final LogResumption from,
            final MutableDirectBuffer copy, final int position) {
        final int at = from.batch();
        final int length = copy.capacity();
        copy.putInt(LENGTH, length, LITTLE_ENDIAN);
        copy.putBytes(HEADER_LENGTH, memory, from.frame(), length - HEADER_LENGTH);
        seal(copy, position, memory.getInt(at + SEGMENT, LITTLE_ENDIAN),
                memory.getLong(at + IDENTITY, LITTLE_ENDIAN), from.firstIndex(),
                lastIndex(memory, at), from.termBefore(), durableIndex(memory, at));
        if (isFormat2(memory, at)) {
            int digest = 0;
            for (int frame = HEADER_LENGTH; frame < length;
                    frame += EntryFrame.frameLengthAt(copy, frame)) {
                digest = digest(digest, EntryFrame.crc(copy, frame));
            }
            vouch(copy, length, digest);
        }
    }

    /** Adds the next frame's checksum to a batch's running {@code digest}, which starts as 0. */
    static int digest(final int digest, final int frameCrc) {
        return Integer.rotateLeft((digest ^ frameCrc) * 0x9E37_79B1, 15);
    }

    /**
     * Returns whether there is an intact batch header at {@code at} whose position field equals
     * {@code at}. In format 1 the batch's length is not checked. Never throws.
     */
    public static boolean claims(final DirectBuffer memory, final int at) {
        return at >= 0
                && at <= memory.capacity() - HEADER_LENGTH
                && (memory.getInt(at + POSITION, LITTLE_ENDIAN) & ~FORMAT_2) == at
                && memory.getInt(at + CRC, LITTLE_ENDIAN) == (checksum(memory, at)
                        ^ (isFormat2(memory, at) ? memory.getInt(at + LENGTH, LITTLE_ENDIAN) : 0));
    }

    private static boolean isFormat2(final DirectBuffer memory, final int at) {
        return (memory.getInt(at + POSITION, LITTLE_ENDIAN) & FORMAT_2) != 0;
    }

    /**
     * Whether a batch holds exactly the frames that its header announces. The header must be
     * intact, and its length possible.
     */
    static boolean holdsWholeEntries(final DirectBuffer memory, final int at) {
        final int end = end(memory, at);
        long index = firstIndex(memory, at);
        long term = termBefore(memory, at);
        int digest = 0;
        int position = at + HEADER_LENGTH;
        while (position < end) {
            final int length = EntryFrame.check(memory, position, end, index);
            if (length < 0 || EntryFrame.term(memory, position) < term) {
                return false;
            }
            term = EntryFrame.term(memory, position);
            index += EntryFrame.count(memory, position);
            digest = digest(digest, EntryFrame.crc(memory, position));
            position += length;
        }
        return index == lastIndex(memory, at) + 1
                && (!isFormat2(memory, at) || digest == memory.getInt(at + DIGEST, LITTLE_ENDIAN));
    }

    /** Whether the intact header at {@code at} belongs to this segment and storage. */
    static boolean isOf(final DirectBuffer memory, final int at, final int segment,
            final long identity) {
        return memory.getInt(at + SEGMENT, LITTLE_ENDIAN) == segment
                && memory.getLong(at + IDENTITY, LITTLE_ENDIAN) == identity;
    }

    /**
     * Searches for the next intact header of this segment and storage, wherever it lies.
     *
     * @param from a multiple of 8
     * @return its position, or {@link SealedSegment#NONE}
     */
    static int nextHeader(final DirectBuffer memory, final int from, final int segment,
            final long identity) {
        for (int at = from; at < memory.capacity(); at += EntryFrame.ALIGNMENT) {
            if (claims(memory, at) && isOf(memory, at, segment, identity)) {
                return at;
            }
        }
        return SealedSegment.NONE;
    }

    /**
     * Returns the end of a format 2 batch at {@code at} whose length is 0, as it was never
     * published or is damaged. The checksum reveals the length. Returns {@code at} if there is no
     * such batch.
     */
    static int endOfUnpublished(final DirectBuffer memory, final int at, final int segment,
            final long identity) {
        final int room = memory.capacity() - at;
        if (room < HEADER_LENGTH || !isOf(memory, at, segment, identity)) {
            return at;
        }
        final int length = memory.getInt(at + CRC, LITTLE_ENDIAN) ^ checksum(memory, at);
        return at + (length >= HEADER_LENGTH && length <= room ? length : HEADER_LENGTH);
    }

    /** Returns the position at which a batch ends; -1 if its length field is impossible. */
    static int end(final DirectBuffer memory, final int at) {
        final int length = memory.getInt(at + LENGTH, LITTLE_ENDIAN);
        final boolean isInside = length >= HEADER_LENGTH && length <= memory.capacity() - at;
        return isInside ? at + length : -1;
    }

    private static int checksum(final DirectBuffer memory, final int at) {
        return Crc32c.of(memory, at + SEGMENT, HEADER_LENGTH - SEGMENT);
    }

    static long firstIndex(final DirectBuffer memory, final int at) {
        return memory.getLong(at + FIRST_INDEX, LITTLE_ENDIAN);
    }

    static long lastIndex(final DirectBuffer memory, final int at) {
        return isFormat2(memory, at)
                ? firstIndex(memory, at) + memory.getInt(at + ENTRIES, LITTLE_ENDIAN) - 1
                : memory.getLong(at + LAST_INDEX, LITTLE_ENDIAN);
    }

    static long termBefore(final DirectBuffer memory, final int at) {
        final long term = memory.getLong(at + TERM_BEFORE, LITTLE_ENDIAN);
        return term < 0 ? ~term : term;
    }

    /** Encodes {@code termBefore} so that it marks its batch as the start of a new log. */
    static long anew(final long termBefore) {
        return ~termBefore;
    }

    static boolean beginsAnew(final DirectBuffer memory, final int at) {
        return memory.getLong(at + TERM_BEFORE, LITTLE_ENDIAN) < 0;
    }

    static long durableIndex(final DirectBuffer memory, final int at) {
        return memory.getLong(at + DURABLE_INDEX, LITTLE_ENDIAN);
    }

    /** Whether all bytes of a range are 0; {@code from} is a multiple of 8. */
    static boolean isZero(final DirectBuffer memory, final int from, final int to) {
        int at = from;
        while (at + Long.BYTES <= to && memory.getLong(at) == 0) {
            at += Long.BYTES;
        }
        while (at < to && memory.getByte(at) == 0) {
            at++;
        }
        return at >= to;
    }
}
