package io.quorate.internal.aeron.driver;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.aeron.CncFileDescriptor;
import io.quorate.internal.aeron.streams.AeronErrors;
import io.quorate.internal.files.DurableFiles;
import io.quorate.port.TransportException;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/**
 * Chooses the directory for the files of a media driver, also for those of the benchmarks: in
 * shared memory if there is room, else in the temporary directory. Its name is unique even if
 * containers share that memory:
 * {@code quorate-aeron-<process id>-<process token>-<driver>}.
 */
public final class AeronDirectory {
    private static final Path SHARED_MEMORY = Path.of("/dev/shm");
    private static final long ENOUGH_BYTES = 512L << 20;
    private static final String PREFIX = "quorate-aeron-";
    private static final String REMOVED = PREFIX + "removed-";
    private static final Pattern NAME =
            Pattern.compile(PREFIX + "(\\d{1,10})-(?:([0-9a-f]{1,16})-)?[0-9a-f]{1,16}");
    private static final String LOCK = "held";
    private static final String PROCESS_TOKEN = "io.quorate.aeron.process";

    private AeronDirectory() {
    }

    /** A directory that no other driver uses. Removes the directories of killed processes first. */
    public static String unused() {
        return unused(SHARED_MEMORY, Path.of(System.getProperty("java.io.tmpdir")));
    }

    /**
     * Returns the name of a new directory: under {@code memory} if there is room, else under
     * {@code disk}. Removes stale directories first.
     *
     * @param memory a directory in memory; it need not exist
     * @param disk   a directory that may be on a disk, which is slower
     */
    static String unused(final Path memory, final Path disk) {
        sweep(memory);
        sweep(disk);
        final Path parent = hasRoom(memory, disk) ? memory : disk;
        return parent.resolve(PREFIX + ProcessHandle.current().pid() + "-" + processToken() + "-"
                + token()).toString();
    }

    private static boolean hasRoom(final Path memory, final Path disk) {
        if (!Files.isDirectory(memory)) {
            return false;                    // as on systems without shared memory
        }
        final long freeBytes = SharedMemorySpaceCheck.free(memory);
        if (Files.isWritable(memory) && freeBytes >= ENOUGH_BYTES) {
            return true;
        }
        AeronErrors.warn("the media driver's files are placed in " + disk + ", which is slower if"
                + " it is on a disk: " + (Files.isWritable(memory)
                        ? memory + " has " + (freeBytes >> 20) + " MiB free, but "
                                + (ENOUGH_BYTES >> 20) + " MiB are needed; free up space there or,"
                                + " in a container, increase the size of /dev/shm"
                        : "this user cannot write to " + memory + "; grant write access"));
        return false;
    }

    /**
     * Returns a random token that identifies this process, in all class loaders. The pid is not
     * unique among containers that share memory.
     */
    private static String processToken() {
        return (String) System.getProperties().computeIfAbsent(PROCESS_TOKEN, key -> token());
    }

    private static String token() {
        return Long.toHexString(ThreadLocalRandom.current().nextLong());
    }

    /**
     * Keeps other users from a driver's buffers, before it has any. Aeron creates its directories
     * anew, so this cannot come first, and somebody may have opened a subdirectory meanwhile.
     */
    static void makePrivate(final Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (final Path each : files.filter(Files::isDirectory).toList()) {
                DurableFiles.makePrivate(each);
            }
        }
    }

    private static void sweep(final Path parent) {
        try (DirectoryStream<Path> remains = Files.newDirectoryStream(parent, PREFIX + "*-*")) {
            for (final Path directory : remains) {
                if (directory.getFileName().toString().startsWith(REMOVED)
                        || isOrphan(directory)) {
                    remove(directory);
                }
            }
        } catch (final IOException | DirectoryIteratorException unreadable) {
            return;   // what cannot be listed can stay
        }
    }

    /**
     * Removes a directory. It is renamed first, so that starting processes never see it half
     * removed.
     */
    static void remove(final Path directory) {
        final Path removed = directory.resolveSibling(REMOVED + token());
        try {
            Files.move(directory, removed, ATOMIC_MOVE);
        } catch (final IOException isRemovedByAnother) {
            return;
        }
        IoUtil.delete(removed.toFile(), true);
    }

    /** Whether the process of the driver in that directory has ended; false if unknown. */
    private static boolean isOrphan(final Path directory) {
        final Matcher name = NAME.matcher(directory.getFileName().toString());
        if (!name.matches() || processToken().equals(name.group(2))) {
            return false;   // do not open its files: closing one releases this process' lock on it
        }
        try {
            if (Files.exists(directory.resolve(LOCK))) {
                return !isLocked(directory);
            }
            if (!Files.isReadable(directory)) {
                return false;   // another user's
            }
            final long process = Long.parseLong(name.group(1));
            return (process == ProcessHandle.current().pid()
                    || ProcessHandle.of(process).isEmpty()) && !mayBeStarting(directory);
        } catch (final IOException | IllegalStateException unreadable) {
            return false;   // just removed
        }
    }

    /**
     * Locks a file in the driver's directory, to show other processes that it is in use. Unlike the
     * driver's heartbeat, the lock is not affected by changes of the clock.
     *
     * @throws TransportException if the file cannot be written
     */
    static Closeable lock(final String directory) {
        final Path lock = Path.of(directory, LOCK);
        final Path unlocked = Path.of(directory, LOCK + ".new");
        try {
            final FileChannel channel = FileChannel.open(unlocked, CREATE, WRITE);
            channel.lock();
            // So the file is never visible without its lock.
            Files.move(unlocked, lock, ATOMIC_MOVE);
            return channel;
        } catch (final IOException failure) {
            throw new TransportException("cannot lock " + lock + ": " + failure.getMessage()
                    + "; check free space and permissions there", failure);
        }
    }

    private static boolean isLocked(final Path directory) throws IOException {
        try (FileChannel lock = FileChannel.open(directory.resolve(LOCK), WRITE)) {
            return lock.tryLock() == null;
        } catch (final OverlappingFileLockException byThisProcess) {
            return true;
        }
    }

    /**
     * Returns whether another process may be starting a driver in {@code directory}. Incomplete
     * files count as a start in progress while they are recent.
     */
    private static boolean mayBeStarting(final Path directory) throws IOException {
        final Path state = directory.resolve(CncFileDescriptor.CNC_FILE);
        if (Files.exists(state) && isWritten(state)) {
            return DriverHandle.isAlive(directory.toString());
        }
        return System.currentTimeMillis() - Files.getLastModifiedTime(
                Files.exists(state) ? state : directory).toMillis() < DriverHandle.ALIVE_MS;
    }

    /**
     * Whether the driver has finished writing its state file. The version is the file's first
     * field, and is written last.
     */
    private static boolean isWritten(final Path state) throws IOException {
        try (InputStream file = Files.newInputStream(state)) {
            return !Arrays.equals(file.readNBytes(Integer.BYTES), new byte[Integer.BYTES]);
        }
    }
}
