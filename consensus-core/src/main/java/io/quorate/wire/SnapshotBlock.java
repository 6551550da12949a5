package io.quorate.wire;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.internal.frames.Crc32c;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * A block of a snapshot, with the same bytes on disk and on the wire.
 * <pre>
 *  0        4        8        12       16
 *  +--------+--------+--------+--------+-----------------
 *  | length | crc32c |section |sequence|  body ...
 *  +--------+--------+--------+--------+-----------------
 *
 *  BEGIN  CONFIGURATION  SESSIONS ...  MACHINE ...  END
 * </pre>
 * {@code length} is that of the body. The checksum covers everything from the section on. The
 * sequence numbers the blocks from 0. The bodies:
 * <pre>
 *  BEGIN           | format | cluster id | last index | last term | configuration index |   8 each
 *  CONFIGURATION   as the configuration encodes itself
 *  SESSIONS        | length | record | length | record ...                   lengths of 4 bytes
 *  MACHINE         the same, or pieces of a record: | ~length of the piece | of the record | piece
 *  END             | bytes of all blocks, itself included | digest |                        8 each
 * </pre>
 * A snapshot without an END block is incomplete. All methods are static and thread safe.
 */
public final class SnapshotBlock {
    /** The length of the header in bytes. */
    public static final int HEADER_LENGTH = 16;
    /** The maximum length of a body in bytes. */
    public static final int MAX_BODY_LENGTH = 32 << 20;
    /** The format that this build writes and reads. */
    public static final long FORMAT = 1;
    /** The first block: the cluster and the snapshot's last entry. */
    public static final int BEGIN = 1;
    /** The members at that entry. */
    public static final int CONFIGURATION = 2;
    /** Records of the client sessions. */
    public static final int SESSIONS = 3;
    /** Records of the state machine. */
    public static final int MACHINE = 4;
    /** The last block: length and digest of the whole snapshot. */
    public static final int END = 5;

    /** The length of the content of the first block. */
    public static final int BEGIN_LENGTH = 40;
    /** The length of the content of the last block. */
    public static final int END_LENGTH = 16;

    private static final int LENGTH = 0;
    private static final int CRC = 4;
    private static final int SECTION = 8;
    private static final int SEQUENCE = 12;
    private static final long MIX = 0x9E37_79B9_7F4A_7C15L;

    private SnapshotBlock() {
    }

    /** Writes the header of a block whose body is in place. */
    public static void seal(final MutableDirectBuffer buffer, final int at, final int section,
            final int sequence, final int bodyLength) {
        buffer.putInt(at + LENGTH, bodyLength, LITTLE_ENDIAN);
        buffer.putInt(at + SECTION, section, LITTLE_ENDIAN);
        buffer.putInt(at + SEQUENCE, sequence, LITTLE_ENDIAN);
        buffer.putInt(at + CRC,
                Crc32c.of(buffer, at + SECTION, HEADER_LENGTH - SECTION + bodyLength),
                LITTLE_ENDIAN);
    }

    /** The length of the body in bytes, from the header. */
    public static int bodyLength(final DirectBuffer buffer, final int at) {
        return buffer.getInt(at + LENGTH, LITTLE_ENDIAN);
    }

    /** The kind of block: {@link #BEGIN} and so on. */
    public static int section(final DirectBuffer buffer, final int at) {
        return buffer.getInt(at + SECTION, LITTLE_ENDIAN);
    }

    /** Returns the block's number. */
    public static int sequence(final DirectBuffer buffer, final int at) {
        return buffer.getInt(at + SEQUENCE, LITTLE_ENDIAN);
    }

    /** Returns the block's checksum. */
    public static int crc(final DirectBuffer buffer, final int at) {
        return buffer.getInt(at + CRC, LITTLE_ENDIAN);
    }

    /** Starts the checksum of a block with its header. */
    public static int beginCrc(final DirectBuffer buffer, final int at) {
        return Crc32c.of(buffer, at + SECTION, HEADER_LENGTH - SECTION);
    }

    /** Adds a block's checksum to the digest of the blocks before it. */
    public static long mix(final long digest, final int crc) {
        return (digest ^ crc) * MIX;
    }

    /** Whether there is a complete, intact block at {@code at} that ends before {@code limit}. */
    public static boolean isSound(final DirectBuffer buffer, final int at, final int limit) {
        if (limit - at < HEADER_LENGTH || limit > buffer.capacity()) {
            return false;
        }
        final int length = bodyLength(buffer, at);
        return length >= 0 && length <= limit - at - HEADER_LENGTH && crc(buffer, at)
                == Crc32c.of(buffer, at + SECTION, HEADER_LENGTH - SECTION + length);
    }
}
