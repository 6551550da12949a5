package io.quorate.storage.mapped;

import io.quorate.storage.segment.OpenSegment;
import java.io.IOException;
import java.nio.file.Path;

/** A mapped file that the log writes batches to, one behind the other. */
abstract class MappedOpenSegment extends MappedSegment implements OpenSegment {
    private final MappedSegmentDirectory segments;
    private int next;

    MappedOpenSegment(final MappedSegmentDirectory segments, final int number, final Path file,
            final MappedFile content) {
        super(number, file, content);
        this.segments = segments;
    }

    /** The position of the next batch to be published. */
    final int next() {
        return next;
    }

    @Override
    public final int room() {
        return memory().capacity() - next;
    }

    @Override
    public void publish(final int length) {
        next += length;
    }

    /** Deletes the segment, but keeps its file for a later segment unless enough files are kept. */
    @Override
    public void delete() throws IOException {
        if (!segments.keepForReuse(this)) {
            super.delete();
        }
    }
}
