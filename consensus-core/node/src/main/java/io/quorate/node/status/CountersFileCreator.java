package io.quorate.node.status;

import io.quorate.DirectoryLock;
import io.quorate.ThreadJoiner;
import io.quorate.node.status.CountersFile.CountersFileWriter;
import io.quorate.port.StorageException;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.lang.System.Logger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;

/**
 * Creates the counters file. If that fails, the node runs without the file, and a thread tries
 * again after a second, then after two, and at last every minute. If the file is not mapped, that
 * thread then copies the counters to it every 10 ms.
 *
 * <p>Storage on disk has locked the directory. If storage is in memory, the directory is locked
 * here first, so that the file of another member is never replaced.
 */
public final class CountersFileCreator implements AutoCloseable {
    private static final Logger LOGGER = System.getLogger("io.quorate.node");
    private static final long FIRST_PAUSE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long LONGEST_PAUSE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long COPY_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Path directory;
    private final int count;
    private final boolean isLockNeeded;
    private DirectoryLock lock;              // null until it is taken, or if it is not needed
    private Thread thread;                   // null if the first attempt mapped the file
    private volatile CountersFile made;
    private volatile boolean isClosed;

    /**
     * Tries to create a file for that many counters. The directory is created if necessary.
     *
     * @param isLockNeeded whether storage has not locked the directory
     * @throws StorageException if another member uses the directory
     */
    public CountersFileCreator(final Path directory, final int count, final boolean isLockNeeded) {
        this.directory = directory;
        this.count = count;
        this.isLockNeeded = isLockNeeded;
        try {
            make();
        } catch (final IOException e) {
            LOGGER.log(Level.WARNING, "the counters in " + directory
                    + " cannot be made (" + e + "), so no other process can read them; the member"
                    + " goes on, and tries again: make room, and let this user write there");
        }
        if (made == null || made.copier() != null) {
            thread = new Thread(this::run, "quorate-counters " + directory);
            thread.setDaemon(true);
            thread.start();
        }
    }

    private void make() throws IOException {
        Files.createDirectories(directory);
        if (isLockNeeded && lock == null) {
            lock = DirectoryLock.take(directory);
        }
        made = CountersFile.create(directory, count);
    }

    private void run() {
        retry();
        if (made != null && made.copier() != null) {
            try (CountersFileWriter copier = made.copier()) {
                while (sleep(COPY_NS)) {
                    copier.copy();
                }
            }
        }
    }

    private void retry() {
        long pauseNs = FIRST_PAUSE_NS;
        while (made == null && sleep(pauseNs)) {
            pauseNs = Math.min(2 * pauseNs, LONGEST_PAUSE_NS);
            try {
                make();
            } catch (final IOException | StorageException e) {
                LOGGER.log(Level.DEBUG, "the counters still cannot be made", e);
            }
        }
    }

    /** Sleeps for {@code pauseNs}; returns false as soon as this object is closed. */
    private boolean sleep(final long pauseNs) {
        final long untilNs = System.nanoTime() + pauseNs;
        for (long leftNs = pauseNs; leftNs > 0 && !isClosed;
                leftNs = untilNs - System.nanoTime()) {
            LockSupport.parkNanos(this, leftNs);
        }
        return !isClosed;
    }

    /** The file; null until it was created. Any thread. */
    public CountersFile made() {
        return made;
    }

    /** Stops the thread, and unlocks the directory. The file stays. */
    @Override
    public void close() {
        isClosed = true;
        if (thread != null) {
            LockSupport.unpark(thread);
            ThreadJoiner.awaitEnd(thread);
        }
        CloseHelper.quietClose(lock);
    }
}
