package io.quorate.internal.aeron.driver;

import io.aeron.logbuffer.LogBufferDescriptor;
import io.quorate.port.TransportException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Checks that there is enough free space for the files of a media driver and its streams. */
public final class SharedMemorySpaceCheck {
    private static final int PAGE = 4096;
    private static final long MIB = 1 << 20;
    // Commands, messages, counters, errors and the report of losses.
    private static final long OF_DRIVER = 18 * MIB;

    private SharedMemorySpaceCheck() {
    }

    /** The length of a stream's file in bytes; over UDP each end has one. */
    public static long ofStream(final int termLength) {
        return LogBufferDescriptor.computeLogLength(termLength, PAGE);
    }

    /**
     * Checks that there is space for all streams that a member or client may need.
     *
     * @param directory the media driver's directory
     * @param who       the member or client, for the error message
     * @param members   the number of other members that it connects to
     * @param ofEach    bytes for each of them
     * @param ofClients bytes for the first client of a member
     * @throws TransportException if there is less
     */
    public static void require(final String directory, final String who, final int members,
            final long ofEach, final long ofClients) {
        require(Path.of(directory), who, members * ofEach + ofClients, ": " + mib(ofEach)
                + " for each of " + members + " members"
                + (ofClients == 0 ? "" : " and " + mib(ofClients) + " for each client"));
    }

    /** Checks that there is space for a new driver's own files. */
    static void requireForDriver(final String directory) {
        require(Path.of(directory).toAbsolutePath().getParent(), "an Aeron media driver", OF_DRIVER,
                "");
    }

    private static void require(final Path place, final String who, final long needed,
            final String parts) {
        final long free = free(place);
        if (free < needed) {
            throw new TransportException(who + " needs " + mib(needed) + " in " + place + parts
                    + "; only " + free / MIB + " MiB are free; free up space there or, in a"
                    + " container, increase the size of /dev/shm");
        }
    }

    private static String mib(final long bytes) {
        return (bytes + MIB - 1) / MIB + " MiB";
    }

    /** Free bytes that this process may use; 0 if unknown. */
    static long free(final Path directory) {
        return directory.toFile().getUsableSpace();
    }

    /**
     * Whether Aeron can check the space for a new driver's directory. It asks for the file store,
     * which the JDK does not find where {@code /proc/mounts} is hidden ({@code ProcSubset=pid}).
     */
    static boolean isVisibleToAeron(final String directory) {
        try {
            return Files.getFileStore(Path.of(directory).toAbsolutePath().getParent()) != null;
        } catch (final IOException notFound) {
            return false;
        }
    }

    /** Allocates the blocks of a sparse file of zeros. */
    static void allocate(final Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            final ByteBuffer zeros = ByteBuffer.allocate((int) channel.size());
            while (zeros.hasRemaining()) {
                channel.write(zeros);
            }
        }
    }
}
