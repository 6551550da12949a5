package io.quorate.storage.mapped;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Holds the batches of a log in memory until they are in their files. The log's thread adds and
 * reads batches, and one thread writes them. Neither ever waits for the other.
 * <pre>
 *    oldest         writing                       newest
 *   [ written ] -> [ written | to write ] -> [ to write | open batch |      ]
 * </pre>
 * Each piece mirrors a stretch of one segment. Those in front of {@code writing} are used again.
 */
final class StagedBatches implements AutoCloseable {
    static final int PIECE_BYTES = 256 << 10;
    /** With so much unwritten, the log takes no more entries. */
    static final int BACKLOG_BYTES = 32 << 20;
    private static final int KEPT_BYTES = 4 << 20;       // of pieces that wait to be used again

    private final UnsafeBuffer batch = new UnsafeBuffer(0, 0);
    private final BatchFileWriter writer = new BatchFileWriter();
    private Piece oldest = new Piece(0);
    private Piece newest = oldest;
    private volatile Piece writing = oldest;
    private long heldBytes;

    private static final class Piece {
        private final ByteBuffer bytes;
        /** The same memory, addressed by positions in the segment. */
        private final UnsafeBuffer view = new UnsafeBuffer(0, 0);
        private ChannelWriteSegment segment;
        private long bytesBefore;                        // in all earlier pieces of the log
        private int start;                               // these three are positions in the segment
        private int written;
        private volatile int end;
        private volatile Piece next;

        Piece(final int capacity) {
            bytes = ByteBuffer.allocateDirect(capacity).order(ByteOrder.LITTLE_ENDIAN);
        }

        @SuppressWarnings("ReferenceEquality")
        boolean isOf(final ChannelWriteSegment other) {
            return segment == other;
        }
    }

    // ---- the log's thread -----------------------------------------------------------------------

    /** Starts a batch of at least {@code leastBytes} at the end of a segment. */
    void begin(final ChannelWriteSegment segment, final int leastBytes) {
        final int at = segment.next();
        if (!newest.isOf(segment) || newest.view.capacity() - at < leastBytes) {
            final Piece piece = unusedPiece(leastBytes);
            piece.view.wrap(BufferUtil.address(piece.bytes) - at,
                    at + Math.min(piece.bytes.capacity(), segment.room()));
            piece.segment = segment;
            piece.bytesBefore = newest.bytesBefore + newest.end - newest.start;
            piece.start = at;
            piece.written = at;
            piece.end = at;
            piece.next = null;
            newest.next = piece;
            newest = piece;
        }
        batch.wrap(newest.view, at, newest.view.capacity() - at);
    }

    @SuppressWarnings("ReferenceEquality")
    private Piece unusedPiece(final int leastBytes) {
        while (oldest != writing) {
            final Piece piece = oldest;
            final int capacity = piece.bytes.capacity();
            oldest = piece.next;
            if (capacity >= leastBytes && (heldBytes - capacity <= KEPT_BYTES
                    || oldest == writing)) {
                return piece;
            }
            heldBytes -= capacity;
            BufferUtil.free(piece.bytes);
        }
        final Piece piece = new Piece(BitUtil.align(leastBytes, PIECE_BYTES));
        heldBytes += piece.bytes.capacity();
        return piece;
    }

    /** The memory of the batch last begun. */
    UnsafeBuffer batch() {
        return batch;
    }

    /** Passes the batch last begun, which ends at that position, to the thread that writes. */
    void publish(final int end) {
        newest.end = end;
    }

    /** Returns the memory of a batch that was not written when the log last began one. */
    UnsafeBuffer memoryAt(final ChannelWriteSegment segment, final int position) {
        Piece piece = newest.isOf(segment) && newest.start <= position ? newest : oldest;
        while (!piece.isOf(segment) || piece.end <= position) {
            piece = piece.next;
        }
        return piece.view;
    }

    boolean isBacklogged() {
        return newest.bytesBefore - writing.bytesBefore > BACKLOG_BYTES;
    }

    // ---- the thread that writes -----------------------------------------------------------------

    /** Writes a segment's batches. What is left of older segments is dropped: they are deleted. */
    void write(final ChannelWriteSegment segment) throws IOException {
        Piece piece = writing;
        while (piece.segment == null || piece.segment.number() <= segment.number()) {
            final Piece next = piece.next;               // first: a piece with a next is complete
            final int end = piece.end;
            if (piece.isOf(segment) && piece.written < end) {
                writer.write(piece.bytes, piece.start, piece.written, end, segment);
                piece.written = end;
                segment.onWritten(end);
            }
            if (next == null) {
                return;
            }
            piece = next;
            writing = next;
        }
    }

    /** Frees the memory. */
    @Override
    public void close() {
        batch.wrap(0, 0);                                // a late write throws instead of crashing
        for (Piece piece = oldest; piece != null; piece = piece.next) {
            piece.view.wrap(0, 0);
            BufferUtil.free(piece.bytes);
        }
        writer.close();
    }
}
