package io.quorate.storage.mapped;

import io.quorate.internal.disk.UninterruptibleFile;
import io.quorate.storage.segment.Batch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Holds the open batch of a log until it is written to a file. It grows to the longest batch that
 * was asked for. Owned by the log's thread.
 */
final class StagingBuffer implements AutoCloseable {
    private static final int FIRST_BYTES = 1 << 20;
    private static final int PAGE = 4 << 10;
    /** Room behind a batch: for the next batch's length, and for zeros to the end of its page. */
    private static final int TAIL_BYTES = Integer.BYTES + PAGE;
    private static final byte[] ZEROS = new byte[TAIL_BYTES];
    /** Where the bytes behind a batch's length begin. */
    private static final int BODY = Batch.LENGTH + Integer.BYTES;

    private final UnsafeBuffer batch = new UnsafeBuffer(0, 0);
    private ByteBuffer bytes = ByteBuffer.allocateDirect(0);
    private int room;                        // in the file, from the batch on

    /** Starts a batch with room for at least {@code leastBytes} and at most {@code mostBytes}. */
    void begin(final int leastBytes, final int mostBytes) {
        if (bytes.capacity() < leastBytes + TAIL_BYTES) {
            BufferUtil.free(bytes);
            bytes = ByteBuffer.allocateDirect(TAIL_BYTES
                    + Math.max(FIRST_BYTES, BitUtil.findNextPositivePowerOfTwo(leastBytes)));
        }
        room = mostBytes;
        batch.wrap(bytes, 0, Math.min(bytes.capacity() - TAIL_BYTES, mostBytes));
    }

    /** The memory of the batch last begun. */
    UnsafeBuffer batch() {
        return batch;
    }

    /**
     * Writes the batch to a position in a file, its length last. If the process is killed in
     * between, the batch is not published. The first write ends with a length of 0 for the next
     * batch, as the file may hold old bytes.
     */
    void write(final int length, final UninterruptibleFile file, final int position)
            throws IOException {
        batch.putInt(Batch.LENGTH, length, ByteOrder.LITTLE_ENDIAN);
        final int end = Math.min(endOfWrite(position, length) - position, room);
        bytes.clear().put(length, ZEROS, 0, end - length);
        file.write(bytes.limit(end).position(BODY), position + BODY);
        file.write(bytes.limit(BODY).position(Batch.LENGTH), position);
        bytes.clear();
    }

    /**
     * Returns the position in the file at which the write of a batch ends. A write that enters a
     * new page covers all of it. The kernel may have dropped that page from its cache since the
     * file was made, and to change only a part of it, it would first read it from the disk while
     * the log's thread waits.
     */
    private static int endOfWrite(final int position, final int length) {
        final int end = position + length + BODY;
        final boolean entersPage = end > BitUtil.align(position + BODY, PAGE);
        return entersPage ? BitUtil.align(end, PAGE) : end;
    }

    /** Frees the memory. */
    @Override
    public void close() {
        batch.wrap(0, 0);                    // a late write throws instead of crashing
        BufferUtil.free(bytes);
    }
}
