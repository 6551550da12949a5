package io.quorate.node.status;

import io.quorate.FileErrorMessages;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import org.agrona.BitUtil;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Writes counters from memory to their file, on file systems that copy on write. A store through a
 * mapping needs a new block there, and fails with a signal on a full disk; a write only fails.
 * Readers map the file as they do elsewhere. Thread safe.
 */
final class CountersFileWriter implements AutoCloseable {
    private final Path path;
    private final RandomAccessFile file;         // unlike a channel, no interrupt closes it
    private final UnsafeBuffer memory;
    private final byte[] bytes;
    private final UnsafeBuffer copy;
    private final int valuesOffset;
    private boolean isHeadWritten;
    private boolean isBehind;                    // the last write has failed

    /** The bytes of the memory before {@code valuesOffset} are written once. */
    CountersFileWriter(final Path path, final UnsafeBuffer memory, final int valuesOffset)
            throws IOException {
        this.path = path;
        this.memory = memory;
        this.valuesOffset = valuesOffset;
        bytes = new byte[memory.capacity()];
        copy = new UnsafeBuffer(bytes);
        file = new RandomAccessFile(path.toFile(), "rw");
    }

    /**
     * Writes the changed counters to the file. Does nothing until the counters in memory are
     * initialized. Allocates nothing.
     */
    synchronized void copy() {
        if (memory.getIntVolatile(0) == 0) {
            return;
        }
        try {
            if (takeValues() || isBehind || !isHeadWritten) {
                write(valuesOffset, bytes.length);
                writeHeadOnce();
            }
            isBehind = false;
        } catch (final IOException e) {
            if (!isBehind) {
                System.getLogger("io.quorate.node").log(Level.WARNING, "other processes see old"
                        + " counters ("
                        + FileErrorMessages.describe(FileErrorMessages.naming(path, e))
                        + "); the member goes on, and tries again: make room");
            }
            isBehind = true;
        }
    }

    private boolean takeValues() {
        boolean hasChanged = false;
        for (int at = valuesOffset; at < bytes.length; at += BitUtil.SIZE_OF_LONG) {
            final long value = memory.getLongVolatile(at);
            hasChanged |= value != copy.getLong(at);
            copy.putLong(at, value);
        }
        return hasChanged;
    }

    /** Writes the magic number last, as it tells readers that the file is complete. */
    private void writeHeadOnce() throws IOException {
        if (!isHeadWritten) {
            memory.getBytes(0, bytes, 0, valuesOffset);
            write(BitUtil.SIZE_OF_INT, valuesOffset);
            write(0, BitUtil.SIZE_OF_INT);
            isHeadWritten = true;
        }
    }

    private void write(final int from, final int to) throws IOException {
        file.seek(from);
        file.write(bytes, from, to - from);
    }

    /** Writes the last values, and closes the file. */
    @Override
    public synchronized void close() {
        copy();
        CloseHelper.quietClose(file);
    }
}
