package io.quorate.internal.disk;

import io.quorate.OsErrorClassifier;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.agrona.CloseHelper;

/**
 * Room that a log holds back on a file system that copies on write. Segments that are filled ahead
 * reserve nothing there, so without it the first write to a full disk would stop the member.
 *
 * <p>The room is an open file without a name: no copy of the directory shares its blocks, and it
 * vanishes with the process. On other file systems this class does nothing. Thread safe.
 */
public final class DiskReserve implements AutoCloseable {
    private static final int RESERVE_BYTES = 8 << 20;
    /** What stores to a few scattered pages may take; XFS copies 128 KiB for each. */
    private static final int SLACK_BYTES = 1 << 20;
    /** With this much more free, the file system's own figure is believed. */
    private static final int AMPLE_BYTES = 64 << 20;
    private static final int CHUNK_BYTES = 256 << 10;

    private final File directory;
    private final boolean isNeeded;
    private RandomAccessFile file;           // null until the first segment is made
    private byte[] noise;                    // zeros would take no room where files are compressed
    private boolean isHeld;

    /** Holds nothing before {@link #renew}. */
    public DiskReserve(final Path directory) {
        this.directory = directory.toFile();
        isNeeded = Disk.isCopiedOnWrite(directory);
    }

    /** Whether a reserve is needed, because the directory's file system copies on write. */
    public boolean isNeeded() {
        return isNeeded;
    }

    /**
     * Allocates the reserved space if it is needed and not held, and if the disk has room for it.
     */
    public synchronized void renew() throws IOException {
        if (isNeeded && !isHeld) {
            try {
                grow(RESERVE_BYTES);
                isHeld = true;
            } catch (final IOException e) {
                shrinkTo(0);                 // the log goes on without it
            }
        }
    }

    private void shrinkTo(final int bytes) throws IOException {
        if (file != null) {
            file.setLength(bytes);
        }
    }

    private void grow(final int bytes) throws IOException {
        if (file == null) {
            noise = new byte[CHUNK_BYTES];
            new SplittableRandom().nextBytes(noise);
            final Path path = directory.toPath().resolve("reserve.new");
            file = new RandomAccessFile(path.toFile(), "rw");
            Files.delete(path);
        }
        file.seek(file.length());
        for (int written = 0; written < bytes; written += CHUNK_BYTES) {
            file.write(noise);
        }
    }

    /**
     * Frees the reserved space and warns after a write failed on a full disk. Rethrows any other
     * failure, or if no space is held.
     *
     * @throws IOException the failure itself, unless the disk is full and there was room to give
     */
    public synchronized void releaseAfter(final IOException failure) throws IOException {
        if (!isHeld || !OsErrorClassifier.isDiskFull(failure)) {
            throw failure;
        }
        isHeld = false;
        shrinkTo(0);
        System.getLogger("io.quorate.storage").log(Level.WARNING, "the disk is full: the log in "
                + directory + " has begun to use its reserve of " + (RESERVE_BYTES >> 20)
                + " MiB; the member will stop when the reserve is used up; free some disk space");
    }

    /** Whether that many bytes can surely be stored through a mapping. Allocates nothing. */
    public boolean isAmpleFor(final int bytes) {
        return !isNeeded || directory.getUsableSpace() >= (long) bytes + AMPLE_BYTES;
    }

    /**
     * Checks that {@code bytes} bytes can be stored through a mapping now, by writing more than
     * that to a file. A mapped store that finds no room raises a signal, which may crash the JVM.
     *
     * @throws IOException if the disk is full, and the reserve is used up
     */
    public synchronized void requireRoom(final int bytes) throws IOException {
        try {
            tryToWrite(bytes + SLACK_BYTES);
        } catch (final IOException e) {
            releaseAfter(e);
            tryToWrite(bytes + SLACK_BYTES);
        }
    }

    private void tryToWrite(final int bytes) throws IOException {
        try {
            grow(bytes);
        } finally {
            shrinkTo(isHeld ? RESERVE_BYTES : 0);
        }
    }

    @Override
    public synchronized void close() {
        CloseHelper.quietClose(file);
        file = null;
        isHeld = false;
    }
}
