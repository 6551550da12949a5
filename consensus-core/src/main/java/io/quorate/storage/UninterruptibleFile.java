package io.quorate.storage;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.quorate.FileErrorMessages;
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
        transfer(bytes, position, true);
    }

    /**
     * Fills the rest of the buffer from the file, from {@code position} on.
     *
     * @throws EOFException if the file ends before the buffer is full
     */
    public void read(final ByteBuffer bytes, final long position) throws IOException {
        transfer(bytes, position, false);
    }

    private void transfer(final ByteBuffer bytes, final long position, final boolean isWrite)
            throws IOException {
        final long shift = position - bytes.position();
        boolean isInterrupted = false;
        try {
            while (bytes.hasRemaining()) {
                try {
                    final long at = shift + bytes.position();
                    final int count = isWrite ? channel.write(bytes, at) : channel.read(bytes, at);
                    if (count < 0) {
                        throw new EOFException(file + " ends at byte " + at);
                    }
                } catch (final ClosedByInterruptException e) {
                    isInterrupted |= reopen();
                }
            }
        } catch (final IOException e) {
            throw FileErrorMessages.naming(file, e);
        } finally {
            interruptIf(isInterrupted);
        }
    }

    /** Makes all written bytes durable (fdatasync). */
    public void force() throws IOException {
        boolean isInterrupted = false;
        boolean isForced = false;
        try {
            while (!isForced) {
                try {
                    channel.force(false);
                    isForced = true;
                } catch (final ClosedByInterruptException e) {
                    isInterrupted |= reopen();
                }
            }
        } catch (final IOException e) {
            throw FileErrorMessages.naming(file, e);
        } finally {
            interruptIf(isInterrupted);
        }
    }

    /**
     * Opens the channel again and clears the thread's interrupt.
     *
     * @return whether the thread was interrupted
     */
    private boolean reopen() throws IOException {
        final boolean isInterrupted = Thread.interrupted();
        try {
            channel = FileChannel.open(file, options);
        } catch (final IOException e) {
            interruptIf(isInterrupted);
            throw e;
        }
        return isInterrupted;
    }

    private static void interruptIf(final boolean isInterrupted) {
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        CloseHelper.close(channel);
    }
}
