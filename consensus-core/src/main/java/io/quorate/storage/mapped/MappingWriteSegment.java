package io.quorate.storage.mapped;

import io.quorate.storage.segment.Batch;
import java.nio.ByteOrder;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A segment that is written through its mapping. A batch is published by storing its length last:
 * if the process is killed, the page cache holds all stores before that one. Among them is a
 * length of 0 for the next batch, as the file may hold old bytes.
 */
final class MappingWriteSegment extends MappedOpenSegment {
    private final UnsafeBuffer batch = new UnsafeBuffer(0, 0);

    MappingWriteSegment(final MappedSegmentDirectory segments, final int number, final Path file,
            final MappedFile content) {
        super(segments, number, file, content);
    }

    @Override
    public int begin(final int bytes) {
        batch.wrap(memory(), next(), room());
        return next();
    }

    @Override
    public UnsafeBuffer batch() {
        return batch;
    }

    @Override
    public void publish(final int length) {
        final int stored = ByteOrder.nativeOrder() == ByteOrder.LITTLE_ENDIAN ? length
                : Integer.reverseBytes(length);
        if (length < room()) {
            batch.putInt(length + Batch.LENGTH, 0);
        }
        batch.putIntRelease(Batch.LENGTH, stored);
        super.publish(length);
    }

    @Override
    void invalidateBuffers() {
        batch.wrap(0, 0);
        super.invalidateBuffers();
    }
}
