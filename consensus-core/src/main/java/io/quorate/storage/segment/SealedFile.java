package io.quorate.storage.segment;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.quorate.internal.disk.Disk;
import io.quorate.internal.files.DurableFiles;
import io.quorate.internal.files.FileErrorMessages;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.BufferUtil;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A segment that an earlier run of the process wrote, in a file that is mapped for reading. It
 * unmaps the file before it truncates or replaces it, because Windows demands that.
 */
public abstract class SealedFile implements SealedSegment {
    private final int number;
    private final Path file;
    private final FileChannel channel;
    private final UnsafeBuffer memory = new UnsafeBuffer(0, 0);

    /** Opens and maps the file. */
    protected SealedFile(final int number, final Path file) throws IOException {
        this.number = number;
        this.file = file;
        channel = FileChannel.open(file, READ);
        try {
            map();
        } catch (final IOException e) {
            CloseHelper.quietClose(channel);
            throw FileErrorMessages.naming(file, e);
        }
    }

    private void map() throws IOException {
        memory.wrap(channel.map(MapMode.READ_ONLY, 0, channel.size()));
    }

    private void unmap() {
        final ByteBuffer mapping = memory.byteBuffer();
        memory.wrap(0, 0);                   // a late read throws instead of crashing
        BufferUtil.free(mapping);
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

    @Override
    public final void requireReadable(final int from, final int to) throws IOException {
        Disk.requireReadable(channel, from, to);
    }

    @Override
    public final void rewrite(final int from, final int to) throws IOException {
        Disk.rewrite(file, from, to);
    }

    @Override
    public final void trim(final int from) throws IOException {
        unmap();
        try (FileChannel written = FileChannel.open(file, WRITE)) {
            written.truncate(from);
            written.force(true);
        }
        map();
    }

    @Override
    public final void replace(final ByteBuffer content) throws IOException {
        close();
        Disk.replace(file, content);
    }

    /** Syncs the file and its directory, as the run that created them may not have. */
    @Override
    public void force() throws IOException {
        try (FileChannel written = FileChannel.open(file, READ, WRITE)) {
            DurableFiles.force(written, memory, true);
        }
        Disk.forceDirectory(file.getParent());
    }

    /** Durably copies a range, without the zeros at its end, to a new file, and cuts it off. */
    protected final void moveTail(final int from, final int to, final Path aside)
            throws IOException {
        int end = to;
        while (end > from && memory.getByte(end - 1) == 0) {
            end--;
        }
        try (FileChannel kept = FileChannel.open(aside, CREATE_NEW, WRITE)) {
            Disk.write(kept, memory.byteBuffer().duplicate().limit(end).position(from));
            kept.force(true);
        }
        Disk.forceDirectory(aside.getParent());
        trim(from);
    }

    /** Returns an unused name beside {@code path}, for bytes that are kept for people. */
    protected static Path asideOf(final Path path) {
        for (int attempt = 1;; attempt++) {
            final Path aside = path.resolveSibling(path.getFileName() + ".torn-" + attempt);
            if (!Files.exists(aside)) {
                return aside;
            }
        }
    }

    @Override
    public final void close() {
        unmap();
        CloseHelper.close(channel);
    }
}
