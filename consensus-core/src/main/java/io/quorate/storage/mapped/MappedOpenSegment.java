package io.quorate.storage.mapped;

import io.quorate.internal.disk.Disk;
import io.quorate.internal.files.DurableFiles;
import io.quorate.storage.segment.OpenSegment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;

/** A mapped file that the log writes batches to, one behind the other. */
abstract class MappedOpenSegment implements OpenSegment {
    private final MappedSegmentDirectory segments;
    private final int number;
    private final Path file;
    private final MappedFile content;
    private final UnsafeBuffer memory;
    private int next;
    private boolean isClosed;

    MappedOpenSegment(final MappedSegmentDirectory segments, final int number, final Path file,
            final MappedFile content) {
        this.segments = segments;
        this.number = number;
        this.file = file;
        this.content = content;
        this.memory = new UnsafeBuffer(content.mapping());
    }

    @Override
    public final int number() {
        return number;
    }

    @Override
    public final Path file() {
        return file;
    }

    @Override
    public final UnsafeBuffer memory() {
        return memory;
    }

    /** The position of the next batch to be published. */
    final int next() {
        return next;
    }

    @Override
    public final int room() {
        return memory.capacity() - next;
    }

    @Override
    public void publish(final int length) {
        next += length;
    }

    @Override
    public final void force() throws IOException {
        force(false);
    }

    @Override
    public final void forceWhole() throws IOException {
        force(true);
        Disk.forceDirectory(file.getParent());
    }

    void force(final boolean withMetadata) throws IOException {
        if (isStoredTo()) {
            DurableFiles.force(content.channel(), memory, withMetadata);
        } else {
            content.channel().force(withMetadata);
        }
    }

    /** Deletes the segment, but keeps its file for a later segment unless enough files are kept. */
    @Override
    public void delete() throws IOException {
        if (!segments.keepForReuse(this)) {
            close();
            Files.delete(file);
            Disk.forceDirectory(file.getParent());
        }
    }

    @Override
    public void close() {
        if (!isClosed) {
            invalidateBuffers();
            content.close();
        }
    }

    /**
     * Unwraps the buffers, so that a late read throws instead of reading memory that is unmapped or
     * used for something else.
     */
    void invalidateBuffers() {
        isClosed = true;
        memory.wrap(0, 0);
    }

    /** Closes the segment, but leaves its file and mapping open and hands them to the caller. */
    final MappedFile detachFile() {
        invalidateBuffers();
        return content;
    }
}
