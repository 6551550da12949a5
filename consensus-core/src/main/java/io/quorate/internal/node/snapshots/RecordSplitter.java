package io.quorate.internal.node.snapshots;

import io.quorate.internal.messages.SnapshotBuilder;
import io.quorate.port.SnapshotPart;
import io.quorate.port.SnapshotSink;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Passes a state machine's records on to the builder. A long record waits here, with all that come
 * after it, and is passed on a piece in each duty cycle.
 */
final class RecordSplitter implements SnapshotSink {
    private static final int PIECE_BYTES = 64 << 10;
    private static final int ARRAY_LENGTH_MAX = Integer.MAX_VALUE - 8;

    private final SnapshotBuilder builder;
    private final Queue<DirectBuffer> waiting = new ArrayDeque<>();
    private int done;                                    // bytes of the first that waits

    RecordSplitter(final SnapshotBuilder builder) {
        this.builder = builder;
    }

    /** A buffer of any length, on the heap if an array can be that long. */
    static UnsafeBuffer allocate(final int length) {
        return length <= ARRAY_LENGTH_MAX ? new UnsafeBuffer(new byte[length])
                : new UnsafeBuffer(ByteBuffer.allocateDirect(length));
    }

    @Override
    public void put(final DirectBuffer record, final int offset, final int length) {
        if (waiting.isEmpty() && length <= SnapshotPart.MAX_RECORD_LENGTH) {
            builder.put(record, offset, length);
            return;
        }
        final UnsafeBuffer copy = allocate(length);
        copy.putBytes(0, record, offset, length);
        waiting.add(copy);
    }

    @Override
    public void putUnchanging(final DirectBuffer record, final int offset, final int length) {
        if (length > PIECE_BYTES) {
            waiting.add(new UnsafeBuffer(record, offset, length));
        } else {
            put(record, offset, length);
        }
    }

    /** Whether all records were passed on. */
    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Passes about {@link #PIECE_BYTES} of the queued records to the builder. */
    void writeSlice() {
        int bytes = 0;
        while (bytes < PIECE_BYTES && !waiting.isEmpty()) {
            final DirectBuffer record = waiting.peek();
            final int length = Math.min(PIECE_BYTES, record.capacity() - done);
            if (length == record.capacity()) {
                builder.put(record, 0, length);
            } else {
                builder.putPiece(record, done, length);
            }
            bytes += Integer.BYTES + length;
            done += length;
            if (done == record.capacity()) {
                waiting.remove();
                done = 0;
            }
        }
    }

    /** Drops the queued records. */
    void clear() {
        waiting.clear();
        done = 0;
    }
}
