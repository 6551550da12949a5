package io.quorate.internal.node.status;

import io.quorate.internal.files.DurableFiles;
import io.quorate.internal.files.FileErrorMessages;
import io.quorate.internal.os.Mounts;
import io.quorate.node.ConfigException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.EnumSet;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersManager;
import org.agrona.concurrent.status.CountersReader;

/**
 * Counters in a mapped file, so that other processes can watch a node.
 * <pre>
 *  0        4         8          12                64
 *  +--------+---------+----------+-----------------+------------------+------------------+
 *  | magic  | version | counters |        0        | metadata of each |  value of each   |
 *  +--------+---------+----------+-----------------+------------------+------------------+
 *                                                    512 bytes          128 bytes
 * </pre>
 * Metadata and values have the layout of Agrona's {@link CountersReader}. The file is created anew
 * at each start, and unmapped when it is garbage-collected. On a file system that copies on write
 * the counters are in memory, and a {@link CountersFileWriter} writes them to the file. The same
 * holds where a mapping that waits for the collector would keep the directory from being deleted.
 */
final class CountersFile {
    private static final String NAME = "counters.dat";
    private static final int MAGIC = 0x51524354;         // "QRCT"
    private static final int VERSION = 1;
    private static final int HEADER_LENGTH = 64;

    private final UnsafeBuffer file;
    private final int count;
    private final CountersFileWriter copier;                 // null if the file is mapped

    private CountersFile(final UnsafeBuffer file, final int count,
            final CountersFileWriter copier) {
        this.file = file;
        this.count = count;
        this.copier = copier;
    }

    /**
     * Creates a new file in that directory, with room for that many counters. It cannot be read
     * before it is {@linkplain #complete complete}.
     */
    static CountersFile create(final Path directory, final int count) throws IOException {
        return create(directory, count,
                Mounts.read().isCopiedOnWrite(directory) || !DurableFiles.canShrinkMappedFiles());
    }

    static CountersFile create(final Path directory, final int count, final boolean isCopied)
            throws IOException {
        final Path path = directory.resolve(NAME);
        DurableFiles.unlink(path);           // processes that read the old file keep their mapping
        final UnsafeBuffer file = allocate(path, length(count), isCopied);
        file.putInt(4, VERSION);
        file.putInt(8, count);
        return new CountersFile(file, count,
                isCopied ? new CountersFileWriter(path, file, valuesOffset(count)) : null);
    }

    private static int valuesOffset(final int count) {
        return HEADER_LENGTH + count * CountersReader.METADATA_LENGTH;
    }

    private static int length(final int count) {
        return valuesOffset(count) + count * CountersReader.COUNTER_LENGTH;
    }

    /** Creates a manager that allocates counters in this file. */
    CountersManager manager() {
        return new CountersManager(metadata(), values());
    }

    /** Marks the file as readable, as all counters are allocated. */
    void complete() {
        file.putIntVolatile(0, MAGIC);
        if (copier != null) {
            copier.copy();
        }
    }

    /**
     * Returns the copier that writes the counters to the file; null if the file is memory-mapped.
     */
    CountersFileWriter copier() {
        return copier;
    }

    private static UnsafeBuffer allocate(final Path path, final int length, final boolean isCopied)
            throws IOException {
        try (FileChannel channel = FileChannel.open(path, EnumSet.of(StandardOpenOption.CREATE_NEW,
                StandardOpenOption.READ, StandardOpenOption.WRITE))) {
            final ByteBuffer zeros = ByteBuffer.allocate(length);   // no holes: a full disk is
            while (zeros.hasRemaining()) {                          // told of now, not by a signal
                channel.write(zeros);
            }
            return new UnsafeBuffer(isCopied
                    ? BufferUtil.allocateDirectAligned(length, BitUtil.CACHE_LINE_LENGTH)
                    : channel.map(MapMode.READ_WRITE, 0, length));
        } catch (final IOException e) {
            Files.deleteIfExists(path);
            throw FileErrorMessages.naming(path, e);
        }
    }

    /** Reads the counters in that directory, whether the node runs or not. */
    static CountersReader read(final Path directory) {
        final Path path = directory.resolve(NAME);
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            final MappedByteBuffer mapped = channel.map(MapMode.READ_ONLY, 0, channel.size());
            try {
                return readerOf(path, new UnsafeBuffer(mapped));
            } catch (final ConfigException e) {
                BufferUtil.free(mapped);
                throw e;
            }
        } catch (final IOException e) {
            throw new ConfigException(path + " cannot be read (" + FileErrorMessages.describe(e)
                    + "); specify the directory of a running member", e);
        }
    }

    private static CountersReader readerOf(final Path path, final UnsafeBuffer file) {
        if (file.capacity() >= HEADER_LENGTH && file.getIntVolatile(0) == MAGIC
                && file.getInt(4) > VERSION) {
            throw new ConfigException(path + " was written by a newer version of Quorate, in"
                    + " format " + file.getInt(4) + "; this version reads formats up to "
                    + VERSION + ": read it with the newer version");
        }
        if (file.capacity() < HEADER_LENGTH || file.getIntVolatile(0) != MAGIC
                || file.getInt(4) != VERSION
                || file.capacity() < length(file.getInt(8))) {   // it grew as it was mapped
            throw new ConfigException(path + " does not hold counters of this version; specify"
                    + " the directory of a running member");
        }
        final CountersFile counters = new CountersFile(file, file.getInt(8), null);
        return new CountersReader(counters.metadata(), counters.values());
    }

    private UnsafeBuffer metadata() {
        return new UnsafeBuffer(file, HEADER_LENGTH, count * CountersReader.METADATA_LENGTH);
    }

    private UnsafeBuffer values() {
        return new UnsafeBuffer(file, valuesOffset(count), count * CountersReader.COUNTER_LENGTH);
    }

    /**
     * Writes counters from memory to their file, on file systems that copy on write. A store
     * through a mapping needs a new block there, and fails with a signal on a full disk; a write
     * only fails. Readers map the file as they do elsewhere. Thread safe.
     */
    static final class CountersFileWriter implements AutoCloseable {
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
                    System.getLogger("io.quorate.node").log(Level.WARNING, "cannot update the"
                            + " counters file, so other processes see old counters ("
                            + FileErrorMessages.describe(FileErrorMessages.naming(path, e))
                            + "); the member keeps running and will try again: free some disk"
                            + " space");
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
}
