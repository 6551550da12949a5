package io.quorate.node.snapshots;

import java.nio.ByteBuffer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Joins the pieces of a long record of a snapshot, so that the state machine gets it whole. */
final class RecordPieceJoiner {
    private static final int ARRAY_LENGTH_MAX = Integer.MAX_VALUE - 8;

    private UnsafeBuffer record;                         // null between records
    private int filled;

    /** A buffer of any length, on the heap if an array can be that long. */
    static UnsafeBuffer allocate(final int length) {
        return length <= ARRAY_LENGTH_MAX ? new UnsafeBuffer(new byte[length])
                : new UnsafeBuffer(ByteBuffer.allocateDirect(length));
    }

    /** Adds the next piece; returns the record if that was its last one, else null. */
    DirectBuffer add(final int recordLength, final DirectBuffer piece, final int offset,
            final int length) {
        if (record == null) {
            record = allocate(recordLength);
        }
        record.putBytes(filled, piece, offset, length);
        filled += length;
        if (filled < recordLength) {
            return null;
        }
        final DirectBuffer whole = record;
        clear();
        return whole;
    }

    /** Drops the pieces so far. */
    void clear() {
        record = null;
        filled = 0;
    }
}
