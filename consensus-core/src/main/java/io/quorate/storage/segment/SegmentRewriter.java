package io.quorate.storage.segment;

import io.quorate.internal.files.FileErrorMessages;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Replaces a segment by a copy without its damaged start. Later starts then find an ordinary log,
 * also those of older builds, which would refuse the damage.
 */
final class SegmentRewriter {
    private SegmentRewriter() {
    }

    /**
     * Keeps the batches from {@code start} to the position {@code end}. The segment may be closed
     * afterwards.
     */
    static void keepOnly(final SealedSegment segment, final LogResumption start, final int end)
            throws IOException {
        final UnsafeBuffer memory = segment.memory();
        final ByteBuffer bytes = ByteBuffer.allocateDirect(end);
        try {
            final UnsafeBuffer copy = new UnsafeBuffer(bytes);
            int length = append(segment, start, copy, 0);
            int read = Batch.end(memory, start.batch());
            while (read < end) {
                final int at = segment.published(read);
                length = append(segment, LogResumption.atStartOf(memory, at), copy, length);
                read = Batch.end(memory, at);
            }
            bytes.limit(length);
            FileErrorMessages.on(segment.file(), () -> segment.replace(bytes));
        } finally {
            BufferUtil.free(bytes);
        }
    }

    /** Appends a batch to the copy, and returns the copy's new length. */
    private static int append(final SealedSegment segment, final LogResumption from,
            final UnsafeBuffer copy, final int copyLength) {
        final int length =
                Batch.HEADER_LENGTH + Batch.end(segment.memory(), from.batch()) - from.frame();
        final int position = segment.putPrefix(copy, copyLength, length);
        Batch.copy(segment.memory(), from, new UnsafeBuffer(copy, position, length), position);
        return position + length;
    }
}
