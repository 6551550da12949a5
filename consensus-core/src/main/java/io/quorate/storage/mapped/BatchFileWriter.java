package io.quorate.storage.mapped;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.storage.segment.Batch;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;

/**
 * Writes consecutive batches to a segment's file, so that a kill leaves none of them in part. A
 * kill can end a write between two pages. So batches within one page take one write, and others are
 * written without their lengths, which then follow page by page.
 *
 * <p>The batches end with a length of 0, as the file may hold old bytes. A write that enters a new
 * page fills it with zeros, or the kernel might first read that page from the disk.
 */
final class BatchFileWriter implements AutoCloseable {
    private static final int PAGE = 4 << 10;
    private static final int LENGTH_BYTES = Integer.BYTES;
    private static final byte[] ZEROS = new byte[LENGTH_BYTES + PAGE];

    /** The batches are copied, as the log may be adding the next one where the zeros belong. */
    private ByteBuffer copy = ByteBuffer.allocateDirect(0);

    /**
     * Writes the batches between two positions of a segment.
     *
     * @param batches holds the segment's bytes from position {@code start} on
     */
    void write(final ByteBuffer batches, final int start, final int from, final int to,
            final ChannelWriteSegment segment) throws IOException {
        final boolean isInOnePage = isInPageOf(from, to);
        final int end = Math.min(segment.memory().capacity(),
                isInOnePage ? to + LENGTH_BYTES : BitUtil.align(to + LENGTH_BYTES, PAGE));
        if (copy.capacity() < end - from) {
            BufferUtil.free(copy);
            copy = ByteBuffer.allocateDirect(batches.capacity() + ZEROS.length)
                    .order(LITTLE_ENDIAN);
        }
        copy.clear().put(0, batches, from - start, to - from).put(to - from, ZEROS, 0, end - to);
        if (isInOnePage) {
            segment.write(copy.limit(end - from), from);
            return;
        }
        for (int at = 0; at < to - from; at += lengthIn(batches, from - start + at)) {
            copy.putInt(at + Batch.LENGTH, 0);
        }
        segment.write(copy.limit(end - from), from);
        for (int at = from; at < to;) {
            final int first = at;
            int last;
            do {
                final int length = lengthIn(batches, at - start);
                copy.clear().putInt(at - from + Batch.LENGTH, length);
                last = at;
                at += length;
            } while (at < to && isInPageOf(first, at));
            segment.write(copy.limit(last - from + LENGTH_BYTES).position(first - from), first);
        }
    }

    private static int lengthIn(final ByteBuffer batches, final int at) {
        return batches.getInt(at + Batch.LENGTH);
    }

    private static boolean isInPageOf(final int position, final int other) {
        return position / PAGE == other / PAGE;
    }

    @Override
    public void close() {
        BufferUtil.free(copy);
    }
}
