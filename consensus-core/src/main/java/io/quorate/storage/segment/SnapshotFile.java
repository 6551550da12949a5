package io.quorate.storage.segment;

import io.quorate.internal.disk.UninterruptibleFile;
import io.quorate.internal.files.FileErrorMessages;
import io.quorate.port.Snapshot;
import io.quorate.port.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.agrona.MutableDirectBuffer;

/**
 * A finished snapshot in a file. It is read without a mapping, so that an unreadable block causes
 * an exception that names the file. Owned by the node's thread, but for opening and {@link #close}.
 */
final class SnapshotFile implements Snapshot {
    private static final int SCRATCH_BYTES = 64 << 10;

    private final Path file;
    private final UninterruptibleFile content;
    private final long lastIndex;
    private final long lastTerm;
    private final long length;
    private final long digest;
    private final ByteBuffer scratch = ByteBuffer.allocateDirect(SCRATCH_BYTES);
    private Consumer<SnapshotFile> onUnused;     // null until it is superseded
    private int readers;

    /** Opens a file whose content was checked. */
    SnapshotFile(final Path file, final long lastIndex, final long lastTerm, final long digest)
            throws IOException {
        this.file = file;
        this.lastIndex = lastIndex;
        this.lastTerm = lastTerm;
        this.digest = digest;
        length = Files.size(file);
        content = UninterruptibleFile.toRead(file);
    }

    Path file() {
        return file;
    }

    @Override
    public String name() {
        return "the snapshot " + file;
    }

    @Override
    public long lastIndex() {
        return lastIndex;
    }

    @Override
    public long lastTerm() {
        return lastTerm;
    }

    @Override
    public long length() {
        return length;
    }

    @Override
    public long digest() {
        return digest;
    }

    @Override
    public void read(final long position, final MutableDirectBuffer to, final int offset,
            final int byteCount) {
        try {
            int done = 0;
            while (done < byteCount) {
                final int count = Math.min(SCRATCH_BYTES, byteCount - done);
                content.read(scratch.clear().limit(count), position + done);
                to.putBytes(offset + done, scratch, 0, count);
                done += count;
            }
        } catch (final IOException e) {
            throw new StorageException("the snapshot " + file + " cannot be read near byte "
                    + position + " (" + e.getMessage() + "); " + FileErrorMessages.remedy(e)
                    + " and start this member again", e);
        }
    }

    @Override
    public void retain() {
        readers++;
    }

    @Override
    public void release() {
        readers--;
        tellIfUnused();
    }

    /** Marks that a newer snapshot has replaced this one; calls the listener once none reads it. */
    void supersede(final Consumer<SnapshotFile> listener) {
        onUnused = listener;
        tellIfUnused();
    }

    private void tellIfUnused() {
        if (onUnused != null && readers == 0) {
            onUnused.accept(this);
        }
    }

    /** Closes the file without deleting it. */
    void close() {
        content.close();
    }
}
