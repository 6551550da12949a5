package io.quorate.storage.mapped;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import io.quorate.internal.disk.Disk;
import io.quorate.storage.segment.Batch;
import io.quorate.storage.segment.SealedFile;
import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;

/** A mapped file that an earlier run of the process wrote. It may have been shortened since. */
final class MappedRecoveredSegment extends SealedFile {
    MappedRecoveredSegment(final int number, final Path file) throws IOException {
        super(number, file);
    }

    @Override
    public int published(final int from) {
        final boolean isInside = from <= memory().capacity() - Batch.HEADER_LENGTH;
        return isInside && memory().getInt(from + Batch.LENGTH, ByteOrder.LITTLE_ENDIAN) != 0
                ? from : NONE;
    }

    @Override
    public void setAside(final int from) throws IOException {
        setAside(from, memory().capacity());
    }

    @Override
    public void setAside(final int from, final int to) throws IOException {
        if (from > 0) {
            moveTail(from, to, asideOf(file()));
        } else {
            trim(to);
            close();
            Files.move(file(), asideOf(file()), ATOMIC_MOVE);
            Disk.forceDirectory(file().getParent());
        }
    }

    @Override
    public void delete() throws IOException {
        close();
        Files.delete(file());
        Disk.forceDirectory(file().getParent());
    }
}
