package io.quorate.storage.mapped;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import io.quorate.storage.Disk;
import io.quorate.storage.segment.Batch;
import io.quorate.storage.segment.SealedSegment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/** A mapped file that an earlier run of the process wrote. It may have been shortened since. */
final class MappedRecoveredSegment extends MappedSegment implements SealedSegment {
    MappedRecoveredSegment(final int number, final Path file, final MappedFile content) {
        super(number, file, content);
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
        final Path aside = asideFile();
        if (from > 0) {
            keepTail(from, to, aside);
            trim(from);
        } else {
            close();
            trim(to);
            Files.move(file(), aside, ATOMIC_MOVE);
            Disk.forceDirectory(file().getParent());
        }
    }

    @Override
    public void requireReadable(final int from, final int to) throws IOException {
        Disk.requireReadable(channel(), from, to);
    }

    @Override
    public void rewrite(final int from, final int to) throws IOException {
        Disk.rewrite(file(), from, to);
    }

    @Override
    public void replace(final ByteBuffer content) throws IOException {
        Disk.replace(file(), content);
    }

    /** Syncs the file and its directory, as the run that created them may not have. */
    @Override
    public void force() throws IOException {
        super.force();
        Disk.forceDirectory(file().getParent());
    }

    private void keepTail(final int from, final int to, final Path aside) throws IOException {
        int end = to;
        while (end > from && memory().getByte(end - 1) == 0) {
            end--;
        }
        final ByteBuffer tail = memory().byteBuffer().duplicate().limit(end).position(from);
        try (FileChannel kept = FileChannel.open(aside, CREATE_NEW, WRITE)) {
            Disk.write(kept, tail);
            kept.force(true);
        }
        Disk.forceDirectory(aside.getParent());
    }

    private Path asideFile() {
        int attempt = 1;
        while (Files.exists(asideFile(attempt))) {
            attempt++;
        }
        return asideFile(attempt);
    }

    private Path asideFile(final int attempt) {
        return file().resolveSibling(file().getFileName() + ".torn-" + attempt);
    }

    @Override
    public void trim(final int from) throws IOException {
        try (FileChannel channel = FileChannel.open(file(), WRITE)) {
            channel.truncate(from);
            channel.force(true);
        }
    }
}
