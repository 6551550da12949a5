package io.quorate.internal.raft;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.port.Snapshot;
import io.quorate.port.StorageException;
import io.quorate.raft.Configuration;
import io.quorate.wire.SnapshotBlock;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Reads a snapshot block by block, and checks each block's checksum again. Not thread safe. */
public final class SnapshotBlockReader {
    private static final int CONFIGURATION_INDEX = 4 * Long.BYTES;

    private final Snapshot snapshot;
    private final UnsafeBuffer block = new UnsafeBuffer(new byte[SnapshotBlock.HEADER_LENGTH]);
    private long position;

    /** Starts before the first block. */
    public SnapshotBlockReader(final Snapshot snapshot) {
        this.snapshot = snapshot;
    }

    /**
     * Moves to the next block; false after the last.
     *
     * @throws StorageException if the block has been damaged since the snapshot was written
     */
    public boolean next() {
        if (position == snapshot.length()) {
            return false;
        }
        snapshot.read(position, block, 0, SnapshotBlock.HEADER_LENGTH);
        final int length = SnapshotBlock.HEADER_LENGTH + SnapshotBlock.bodyLength(block, 0);
        if (length < SnapshotBlock.HEADER_LENGTH || length > snapshot.length() - position) {
            throw damaged();
        }
        if (length > block.capacity()) {
            block.wrap(new byte[length]);
        }
        snapshot.read(position, block, 0, length);
        if (!SnapshotBlock.isSound(block, 0, length)) {
            throw damaged();
        }
        position += length;
        return true;
    }

    private StorageException damaged() {
        return StorageException.ofDamage(snapshot.name() + " was intact earlier, but is now damaged"
                + " at byte " + position + "; check the disk. At its next start this member repairs"
                + " itself from the others");
    }

    /** Returns the offset in the snapshot at which this block ends. */
    public long position() {
        return position;
    }

    /** The kind of this block, one of the constants of {@link SnapshotBlock}. */
    public int section() {
        return SnapshotBlock.section(block, 0);
    }

    /** The bytes of this block, valid until {@link #next}. The body starts at {@link #offset}. */
    public UnsafeBuffer buffer() {
        return block;
    }

    /** Where the body starts. */
    public int offset() {
        return SnapshotBlock.HEADER_LENGTH;
    }

    /** Returns the length of this block's body in bytes. */
    public int length() {
        return SnapshotBlock.bodyLength(block, 0);
    }

    /** The wire version of the newest {@link FormatUpgrade} that a snapshot covers. */
    static int version(final Snapshot snapshot) {
        final SnapshotBlockReader reader = new SnapshotBlockReader(snapshot);
        reader.next();
        reader.next();
        return Configuration.markedVersion(reader.buffer(), reader.offset());
    }

    /** Makes the configuration in a snapshot the newest one. */
    static void readConfiguration(final Snapshot snapshot, final Membership membership) {
        final SnapshotBlockReader reader = new SnapshotBlockReader(snapshot);
        reader.next();
        final long index = reader.buffer().getLong(reader.offset() + CONFIGURATION_INDEX,
                LITTLE_ENDIAN);
        final DirectBuffer encoded = configuration(snapshot);
        membership.resetTo(index, Configuration.decode(encoded, 0, encoded.capacity()));
    }

    /** Reads the encoded configuration in a snapshot. */
    public static DirectBuffer configuration(final Snapshot snapshot) {
        final SnapshotBlockReader reader = new SnapshotBlockReader(snapshot);
        reader.next();
        reader.next();
        return new UnsafeBuffer(reader.buffer(), reader.offset(), reader.length());
    }
}
