package io.quorate.storage.mapped;

import io.quorate.storage.UninterruptibleFile;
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

    private final UnsafeBuffer batch = new UnsafeBuffer(0, 0);
    private ByteBuffer bytes = ByteBuffer.allocateDirect(0);
    private int room;                        // in the file, from the batch on

    /** Starts a batch with room for at least {@code leastBytes} and at most {@code mostBytes}. */
    void begin(final int leastBytes, final int mostBytes) {
        if (bytes.capacity() < leastBytes + Integer.BYTES) {
            BufferUtil.free(bytes);
            bytes = ByteBuffer.allocateDirect(Integer.BYTES
                    + Math.max(FIRST_BYTES, BitUtil.findNextPositivePowerOfTwo(leastBytes)));
        }
        room = mostBytes;
        batch.wrap(bytes, 0, Math.min(bytes.capacity() - Integer.BYTES, mostBytes));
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
        bytes.clear().putInt(length + Batch.LENGTH, 0);
        final int body = Batch.LENGTH + Integer.BYTES;
        file.write(bytes.limit(Math.min(length + body, room)).position(body), position + body);
        file.write(bytes.limit(body).position(Batch.LENGTH), position);
        bytes.clear();
    }

    /** Frees the memory. */
    @Override
    public void close() {
        batch.wrap(0, 0);                    // a late write throws instead of crashing
        BufferUtil.free(bytes);
    }
}
