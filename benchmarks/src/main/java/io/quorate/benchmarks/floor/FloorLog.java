package io.quorate.benchmarks.floor;

import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A log that is only a mapped file, written as a ring: a command at position p lies at p modulo the
 * file's length, behind its own length.
 * <pre>
 *   │ 32 │ command │ 32 │ command │     ...     │ 32 │ command │
 *   0              ↑ position % capacity               whole commands, none cut by the end
 * </pre>
 */
final class FloorLog implements AutoCloseable {
    private static final int BYTES = 64 << 20;
    private static final int ALIGNMENT = 8;

    private final MappedByteBuffer file;
    private final UnsafeBuffer buffer;
    private final int frameLength;
    private final int capacity;
    private long position;

    /**
     * Creates a file that holds a whole number of commands.
     *
     * @param payload bytes of each command
     */
    FloorLog(final Path path, final int payload) {
        frameLength = BitUtil.align(Integer.BYTES + payload, ALIGNMENT);
        capacity = Math.max(frameLength, BYTES / frameLength * frameLength);
        file = map(path, BitUtil.align(capacity, 4096));
        buffer = new UnsafeBuffer(file, 0, capacity);
        buffer.setMemory(0, capacity, (byte) 0);   // every page is there before it is needed
    }

    private static MappedByteBuffer map(final Path path, final int length) {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.CREATE_NEW,
                StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            return channel.map(FileChannel.MapMode.READ_WRITE, 0, length);
        } catch (final IOException e) {
            throw new IllegalStateException("cannot create the log " + path + ": " + e, e);
        }
    }

    DirectBuffer buffer() {
        return buffer;
    }

    int capacity() {
        return capacity;
    }

    /** How many bytes were ever appended. */
    long position() {
        return position;
    }

    int offsetOf(final long at) {
        return (int) (at % capacity);
    }

    /** The bytes from a position to the end of the file. */
    int contiguous(final long at) {
        return capacity - offsetOf(at);
    }

    /** Returns the size in bytes of one command in the log, including its length prefix. */
    int frameLength() {
        return frameLength;
    }

    /** Appends a command. */
    void appendCommand(final DirectBuffer command, final int offset, final int length) {
        final int at = offsetOf(position);
        buffer.putInt(at, length);
        buffer.putBytes(at + Integer.BYTES, command, offset, length);
        position += frameLength;
    }

    /** The position of the next command. */
    long next(final long at) {
        return at + BitUtil.align(Integer.BYTES + buffer.getInt(offsetOf(at)), ALIGNMENT);
    }

    /** Appends whole commands that don't cross the end of the file. */
    void append(final DirectBuffer source, final int offset, final int length) {
        buffer.putBytes(offsetOf(position), source, offset, length);
        position += length;
    }

    @Override
    public void close() {
        IoUtil.unmap(file);
    }
}
