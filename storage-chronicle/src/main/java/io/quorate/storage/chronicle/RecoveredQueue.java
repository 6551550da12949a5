package io.quorate.storage.chronicle;

import io.quorate.internal.disk.Disk;
import io.quorate.storage.segment.SealedFile;
import java.io.IOException;
import org.agrona.MutableDirectBuffer;

/**
 * A queue that an earlier run of the process wrote; its file is mapped for reading. Chronicle never
 * opens it, so a lock that its writer left behind or a lost page cannot mislead Chronicle.
 */
final class RecoveredQueue extends SealedFile {
    private final QueueDirectory directory;

    RecoveredQueue(final QueueDirectory directory) throws IOException {
        super(directory.number(), directory.file());
        this.directory = directory;
    }

    @Override
    public int published(final int from) {
        return DocumentScanner.published(memory(), from);
    }

    @Override
    public boolean hasTraces(final int from) {
        return super.hasTraces(DocumentScanner.afterMetadata(memory(), from));
    }

    @Override
    public void setAside(final int from) throws IOException {
        if (from > 0) {
            moveTail(from, memory().capacity(), asideOf(directory.path()));
        } else {
            close();
            directory.moveTo(asideOf(directory.path()));
        }
    }

    @Override
    public int putPrefix(final MutableDirectBuffer content, final int from,
            final int batchLength) {
        return DocumentScanner.putHeader(content, from, batchLength);
    }

    @Override
    public void force() throws IOException {
        super.force();
        Disk.forceDirectory(directory.path().getParent());
    }

    @Override
    public void delete() throws IOException {
        close();
        directory.delete();
    }
}
