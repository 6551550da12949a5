package io.quorate.internal.messages;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.wire.SnapshotBlock;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/**
 * Encodes a snapshot in slices: {@link #buffer} contains the completed blocks since the last
 * {@link #clear}. Its memory grows to the longest slice. Not thread safe.
 */
public final class SnapshotBuilder {
    private static final int NONE = -1;

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private int begun = NONE;                // where the open block starts
    private int section;
    private int length;
    private int sequence;
    private long cleared;                    // bytes in earlier slices
    private long digest;

    /** Creates a builder; {@link #begin} starts a snapshot. */
    public SnapshotBuilder() {
    }

    /** Starts a snapshot of the state after the entry at {@code lastIndex}. */
    public void begin(final long clusterId, final long lastIndex, final long lastTerm,
            final long configurationIndex) {
        begun = NONE;
        length = 0;
        sequence = 0;
        cleared = 0;
        digest = 0;
        open(SnapshotBlock.BEGIN);
        putLong(SnapshotBlock.FORMAT);
        putLong(clusterId);
        putLong(lastIndex);
        putLong(lastTerm);
        putLong(configurationIndex);
        seal();
    }

    /** Adds the encoded configuration. */
    public void configuration(final DirectBuffer bytes, final int offset, final int byteCount) {
        copyBlock(SnapshotBlock.CONFIGURATION, bytes, offset, byteCount);
    }

    /** Adds a whole block of records from another snapshot. */
    public void copyBlock(final int ofSection, final DirectBuffer body, final int offset,
            final int byteCount) {
        open(ofSection);
        putBytes(body, offset, byteCount);
        seal();
    }

    /** Starts a section: the records that follow belong to it. */
    public void section(final int of) {
        seal();
        section = of;
    }

    /**
     * Adds a record to the section.
     *
     * @throws IllegalArgumentException if it is too long for a block
     */
    public void put(final DirectBuffer record, final int offset, final int byteCount) {
        if (byteCount > SnapshotBlock.MAX_BODY_LENGTH / 2) {
            throw new IllegalArgumentException("a snapshot record must be at most "
                    + SnapshotBlock.MAX_BODY_LENGTH / 2 + " bytes long, not " + byteCount
                    + "; write it as several records");
        }
        makeRoom(byteCount);
        putInt(byteCount);
        putBytes(record, offset, byteCount);
    }

    /** Adds the next piece of {@code record}, a buffer that holds exactly one record. */
    public void putPiece(final DirectBuffer record, final int offset, final int byteCount) {
        makeRoom(byteCount);
        putInt(~byteCount);
        putInt(record.capacity());
        putBytes(record, offset, byteCount);
    }

    /** Opens a new block, unless the open one has room for {@code byteCount} more bytes. */
    private void makeRoom(final int byteCount) {
        if (begun != NONE && byteCount > SnapshotBlock.MAX_BODY_LENGTH / 2 - (length - begun)) {
            seal();
        }
        if (begun == NONE) {
            open(section);
        }
    }

    private void putInt(final int value) {
        buffer.putInt(length, value, LITTLE_ENDIAN);
        length += Integer.BYTES;
    }

    private void putBytes(final DirectBuffer bytes, final int offset, final int byteCount) {
        buffer.putBytes(length, bytes, offset, byteCount);
        length += byteCount;
    }

    /** Adds the last block. */
    public void end() {
        seal();
        open(SnapshotBlock.END);
        putLong(cleared + length + SnapshotBlock.END_LENGTH);
        putLong(digest);
        seal();
    }

    private void open(final int ofSection) {
        section = ofSection;
        begun = length;
        length += SnapshotBlock.HEADER_LENGTH;
    }

    /** Completes the open block, if there is one. */
    public void seal() {
        if (begun != NONE) {
            SnapshotBlock.seal(buffer, begun, section, sequence++,
                    length - begun - SnapshotBlock.HEADER_LENGTH);
            digest = SnapshotBlock.mix(digest, SnapshotBlock.crc(buffer, begun));
            begun = NONE;
        }
    }

    private void putLong(final long value) {
        buffer.putLong(length, value, LITTLE_ENDIAN);
        length += Long.BYTES;
    }

    /**
     * Returns the current slice of the snapshot: {@link #length} bytes of completed blocks from
     * offset 0.
     */
    public DirectBuffer buffer() {
        return buffer;
    }

    /** The length of the completed blocks in this slice. */
    public int length() {
        return begun == NONE ? length : begun;
    }

    /** Starts the next slice. Call it after the current one was copied, with no block open. */
    public void clear() {
        cleared += length;
        length = 0;
    }
}
