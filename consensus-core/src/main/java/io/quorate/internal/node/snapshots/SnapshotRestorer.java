package io.quorate.internal.node.snapshots;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.internal.raft.SnapshotBlockReader;
import io.quorate.port.Snapshot;
import io.quorate.wire.SnapshotBlock;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Restores one snapshot at a time, record by record. A slice ends after a millisecond, so that the
 * member goes on storing and acknowledging new entries however slow its state machine is, and no
 * leader has to keep them for it.
 */
final class SnapshotRestorer {
    private static final long SLICE_NS = 1_000_000;
    private static final int SLICE_BYTES = 256 << 10;    // ends a slice in virtual time, too
    private static final int PIECE_HEAD_LENGTH = 2 * Integer.BYTES;

    private final SnapshotContents contents;
    private final NanoClock clock;
    private Snapshot snapshot;                           // null unless one is being restored
    private SnapshotBlockReader block;
    private int at;                                      // the next record of the block
    private int limit;                                   // the end of its records
    private UnsafeBuffer longRecord;                     // null unless its pieces are being joined
    private int joined;                                  // bytes of it

    SnapshotRestorer(final SnapshotContents contents, final NanoClock clock) {
        this.contents = contents;
        this.clock = clock;
    }

    /** The snapshot that is being restored; null if there is none. */
    Snapshot snapshot() {
        return snapshot;
    }

    /** Clears the state and starts to restore that snapshot, in place of any other. */
    void begin(final Snapshot newest) {
        end();
        snapshot = newest;
        snapshot.retain();
        block = new SnapshotBlockReader(snapshot);
        at = 0;
        limit = 0;
        contents.beginRestore();
    }

    /** Clears the state, for a log that is applied from its first entry. */
    void clearState() {
        contents.beginRestore();
    }

    /** Restores the next records, one at least; returns whether all are restored. */
    boolean restoreSlice() {
        final long beganNs = clock.nanoTime();
        long nowNs = beganNs;
        int bytes = 0;
        while (bytes < SLICE_BYTES && nowNs - beganNs < SLICE_NS) {
            if (!findRecord()) {
                return true;
            }
            bytes += restoreRecord();
            nowNs = clock.nanoTime();
        }
        return false;
    }

    /** The bytes of the snapshot that are restored. */
    long restoredBytes() {
        return block.position() - (limit - at);
    }

    /** Advances to the next record, across blocks; returns false at the snapshot's end. */
    private boolean findRecord() {
        while (at == limit) {
            if (!block.next()) {
                return false;
            }
            final boolean hasRecords = block.section() == SnapshotBlock.SESSIONS
                    || block.section() == SnapshotBlock.MACHINE;
            at = block.offset();
            limit = hasRecords ? at + block.length() : at;
        }
        return true;
    }

    /** Restores the next record; returns the bytes that it takes in its block. */
    private int restoreRecord() {
        final DirectBuffer buffer = block.buffer();
        final int length = buffer.getInt(at, LITTLE_ENDIAN);
        if (length < 0) {
            return restorePiece(buffer, ~length);
        }
        contents.restore(block.section(), buffer, at + Integer.BYTES, length);
        at += Integer.BYTES + length;
        return Integer.BYTES + length;
    }

    /** Adds a piece to a long record, and restores the record once it is whole. */
    private int restorePiece(final DirectBuffer buffer, final int length) {
        if (longRecord == null) {
            longRecord = RecordSplitter.allocate(buffer.getInt(at + Integer.BYTES, LITTLE_ENDIAN));
            joined = 0;
        }
        longRecord.putBytes(joined, buffer, at + PIECE_HEAD_LENGTH, length);
        joined += length;
        if (joined == longRecord.capacity()) {
            contents.restore(block.section(), longRecord, 0, joined);
            longRecord = null;
        }
        at += PIECE_HEAD_LENGTH + length;
        return PIECE_HEAD_LENGTH + length;
    }

    /** Releases the snapshot, whether or not it was restored completely. */
    void end() {
        if (snapshot != null) {
            snapshot.release();
            snapshot = null;
            block = null;
            longRecord = null;
        }
    }
}
