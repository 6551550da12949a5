package io.quorate.internal.disk;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.quorate.internal.files.FileErrorMessages;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import org.agrona.CloseHelper;

/**
 * A file that an interrupted thread can read and write. An interrupt closes a {@link FileChannel};
 * this class then opens the file again and repeats the call. The thread stays interrupted. For one
 * thread at a time.
 */
public final class UninterruptibleFile implements AutoCloseable {
    /** A call of a channel; the buffer's first byte belongs at {@code start} in the file. */
    private interface Call {
        int on(FileChannel channel, ByteBuffer bytes, long start) throws IOException;
    }

    private static final Call WRITE_SOME =
            (channel, bytes, start) -> channel.write(bytes, start + bytes.position());
    private static final Call READ_SOME =
            (channel, bytes, start) -> channel.read(bytes, start + bytes.position());
    private static final Call FORCE = (channel, bytes, start) -> {
        channel.force(false);
        return 0;
    };

    private final Path file;
    private final OpenOption[] options;
    private FileChannel channel;

    private UninterruptibleFile(final Path file, final OpenOption... options) throws IOException {
        this.file = file;
        this.options = options;
        channel = FileChannel.open(file, options);
    }

    /** Opens an existing file for reading. */
    public static UninterruptibleFile toRead(final Path file) throws IOException {
        return new UninterruptibleFile(file, READ);
    }

    /** Opens an existing file for reading and writing. */
    public static UninterruptibleFile toWrite(final Path file) throws IOException {
        return new UninterruptibleFile(file, READ, WRITE);
    }

    /** Writes the remaining bytes of the buffer to the file, from {@code position} on. */
    public void write(final ByteBuffer bytes, final long position) throws IOException {
        transfer(WRITE_SOME, bytes, position);
    }

    /**
     * Fills the rest of the buffer from the file, from {@code position} on.
     *
     * @throws EOFException if the file ends before the buffer is full
     */
    public void read(final ByteBuffer bytes, final long position) throws IOException {
        transfer(READ_SOME, bytes, position);
    }

    private void transfer(final Call call, final ByteBuffer bytes, final long position)
            throws IOException {
        final long start = position - bytes.position();
        while (bytes.hasRemaining()) {
            if (repeatIfInterrupted(call, bytes, start) < 0) {
                throw new EOFException(file + " ends at byte " + (start + bytes.position()));
            }
        }
    }

    /** Makes all written bytes durable (fdatasync). */
    public void force() throws IOException {
        repeatIfInterrupted(FORCE, null, 0);
    }

    private int repeatIfInterrupted(final Call call, final ByteBuffer bytes, final long start)
            throws IOException {
        boolean isInterrupted = false;
        try {
            while (true) {
                try {
                    return call.on(channel, bytes, start);
                } catch (final ClosedByInterruptException e) {
                    isInterrupted |= Thread.interrupted();
                    channel = FileChannel.open(file, options);
                }
            }
        } catch (final IOException e) {
            throw FileErrorMessages.naming(file, e);
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void close() {
        CloseHelper.close(channel);
    }
}
