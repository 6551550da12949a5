package io.quorate.internal.disk;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import io.quorate.OsErrorClassifier;
import io.quorate.internal.files.DurableFiles;
import io.quorate.internal.files.FileErrorMessages;
import io.quorate.internal.os.Mounts;
import io.quorate.port.Durability;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import org.agrona.BufferUtil;

/**
 * File operations that every storage needs: fill with zeros, read back, rewrite, force. Static;
 * call it from threads that are never interrupted, as an interrupt closes a file channel.
 */
public final class Disk {
    /**
     * Bytes of one write when a file is filled and will not be synced. The kernel keeps the bytes
     * of one write together in the page cache and maps them as one huge page. Then the first store
     * to a mapped page, which is expensive in a virtual machine, happens once for 512 pages, and
     * again only once after the file was written back.
     */
    private static final int HUGE_PAGE = 2 << 20;
    /**
     * Bytes of one write when a file is filled and will be synced. A sync sends all bytes of one
     * such write again if any of them changed, so writes are as small as a page.
     */
    private static final int PAGE = 4 << 10;
    /** Bytes that are forced at a time, so that other syncs never wait for a whole file. */
    private static final int STRIDE = 1 << 20;
    /** Bytes that are read at a time. They stay in a core's cache until they are checked. */
    private static final int READ_BYTES = 256 << 10;
    private static final ByteBuffer ZEROS =
            ByteBuffer.allocateDirect(HUGE_PAGE).asReadOnlyBuffer();

    private Disk() {
    }

    /**
     * Fills a file with zeros, so that all its blocks are allocated. With {@link Durability#FSYNC}
     * it also syncs them. A failure may leave the file empty.
     */
    public static void fill(final FileChannel channel, final long bytes,
            final Durability durability) throws IOException {
        if (durability == Durability.FSYNC) {
            forceZeros(channel, bytes, PAGE);
        } else {
            writeZeros(channel, 0, bytes, HUGE_PAGE);
        }
    }

    /** Zeroes and syncs a file whose blocks are already allocated and cached. */
    public static void refill(final FileChannel channel, final long bytes) throws IOException {
        forceZeros(channel, bytes, STRIDE);
    }

    private static void forceZeros(final FileChannel channel, final long bytes, final int atATime)
            throws IOException {
        for (long from = 0; from < bytes; from += STRIDE) {
            writeZeros(channel, from, Math.min(from + STRIDE, bytes), atATime);
            channel.force(from + STRIDE >= bytes);
        }
    }

    private static void writeZeros(final FileChannel channel, final long from, final long to,
            final int atATime) throws IOException {
        final ByteBuffer zeros = ZEROS.duplicate();
        long position = from;
        while (position < to) {
            zeros.clear().limit((int) Math.min(atATime, to - position));
            try {
                position += channel.write(zeros, position);
            } catch (final IOException e) {
                throw lacksOnlyRoom(channel, position) ? new OsErrorClassifier.NoRoomException(e)
                        : e;
            }
        }
    }

    /**
     * Returns whether a write at {@code position} failed only because the disk or quota is full. It
     * assumes so if the write would have grown the file, and the file can still be truncated and
     * synced. The test empties the file.
     */
    private static boolean lacksOnlyRoom(final FileChannel channel, final long position) {
        try {
            if (position < channel.size()) {
                return false;
            }
            channel.truncate(0).force(true);
            return true;
        } catch (final IOException isBroken) {
            return false;
        }
    }

    /** Writes a whole buffer. */
    public static void write(final FileChannel channel, final ByteBuffer bytes)
            throws IOException {
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    /**
     * Reads a range of a file and throws the bytes away, so that an unreadable block causes an
     * exception. If such a block were met through a mapping, it would end the process. Afterwards
     * the range is in the page cache.
     */
    public static void requireReadable(final FileChannel channel, final long from, final long to)
            throws IOException {
        final ByteBuffer bytes = ByteBuffer.allocateDirect(READ_BYTES);
        try {
            int count = 1;
            for (long at = from; at < to && count > 0; at += count) {
                bytes.clear().limit((int) Math.min(READ_BYTES, to - at));
                count = channel.read(bytes, at);
            }
        } finally {
            BufferUtil.free(bytes);
        }
    }

    /**
     * Reads a range of a file and writes the same bytes again, so that the next sync sends them to
     * the disk. This is needed after a failed sync: the page cache then marks bytes as clean that
     * the disk never received.
     */
    public static void rewrite(final Path file, final long from, final long to)
            throws IOException {
        final ByteBuffer bytes = ByteBuffer.allocateDirect(READ_BYTES);
        try (FileChannel channel = FileChannel.open(file, READ, WRITE)) {
            int count = 1;
            for (long at = from; at < to && count > 0; at += count) {
                bytes.clear().limit((int) Math.min(READ_BYTES, to - at));
                count = channel.read(bytes, at);
                bytes.flip();
                while (bytes.hasRemaining()) {
                    channel.write(bytes, at + bytes.position());
                }
            }
        } catch (final IOException e) {
            throw FileErrorMessages.naming(file, e);
        } finally {
            BufferUtil.free(bytes);
        }
    }

    /** Replaces the content of a file, atomically and durably. */
    public static void replace(final Path file, final ByteBuffer content) throws IOException {
        final Path unfinished = file.resolveSibling(file.getFileName() + ".new");
        try (FileChannel channel = FileChannel.open(unfinished, CREATE, TRUNCATE_EXISTING, WRITE)) {
            write(channel, content);
        } catch (final IOException e) {
            throw FileErrorMessages.naming(unfinished, e);
        }
        DurableFiles.publish(unfinished, file);
    }

    /** Syncs a file, including what other processes wrote to it. */
    public static void force(final Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, READ, WRITE)) {
            channel.force(true);
        } catch (final IOException e) {
            throw FileErrorMessages.naming(file, e);
        }
    }

    /**
     * Whether the file system of a directory may write changed bytes to new blocks instead of
     * overwriting the old ones. On such a file system a write can find no room although all blocks
     * of the file were allocated.
     */
    public static boolean isCopiedOnWrite(final Path directory) {
        return Mounts.read().isCopiedOnWrite(directory);
    }

    /** Syncs a directory, which makes the creation, renaming and removal of its files durable. */
    public static void forceDirectory(final Path directory) throws IOException {
        DurableFiles.forceDirectory(directory);
    }
}
