package io.quorate.storage.mapped;

import io.quorate.storage.Disk;
import io.quorate.storage.segment.Segment;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;

/** A segment in one file with one mapping. */
abstract class MappedSegment implements Segment {
    private final int number;
    private final Path file;
    private final MappedFile content;
    private final UnsafeBuffer memory;
    private boolean isClosed;

    MappedSegment(final int number, final Path file, final MappedFile content) {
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

    final FileChannel channel() {
        return content.channel();
    }

    /** Syncs the file, including changes made through the mapping. */
    @Override
    public void force() throws IOException {
        channel().force(false);
    }

    @Override
    public final void forceWhole() throws IOException {
        channel().force(true);
        Disk.forceDirectory(file.getParent());
    }

    @Override
    public void delete() throws IOException {
        close();
        Files.delete(file);
        Disk.forceDirectory(file.getParent());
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
