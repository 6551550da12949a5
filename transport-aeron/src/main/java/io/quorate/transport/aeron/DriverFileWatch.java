package io.quorate.transport.aeron;

import io.aeron.CncFileDescriptor;
import io.aeron.exceptions.AeronException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

/**
 * Notices, on a thread of its own, that the control file of an external media driver was replaced
 * or removed. A client keeps the old file mapped, and by itself believes in a killed driver until
 * the last heartbeat in that file is 10 s old.
 */
final class DriverFileWatch implements AutoCloseable {
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final Object NO_FILE = new Object();

    private final Path file;
    private final Object firstKey;
    private final Thread thread = new Thread(this::run, "quorate-driver-watch");
    private volatile String change;
    private volatile boolean isClosed;

    /** Starts to watch the file that is in that directory now. */
    DriverFileWatch(final String directory) {
        file = Path.of(directory, CncFileDescriptor.CNC_FILE);
        firstKey = key();
        thread.setDaemon(true);
        thread.start();
    }

    private void run() {
        while (!isClosed && !look()) {
            LockSupport.parkNanos(LOOK_NS);
        }
    }

    /** Checks the driver's control file now; returns whether it was replaced or removed. */
    boolean look() {
        final Object key = key();
        if (change == null && !Objects.equals(key, firstKey)) {
            change = key == NO_FILE ? "its files were removed" : "it was started again";
        }
        return change != null;
    }

    private Object key() {
        try {
            return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
        } catch (final NoSuchFileException removed) {
            return NO_FILE;
        } catch (final IOException unreadable) {
            return firstKey;                     // no evidence of a change
        }
    }

    /** What has happened to the driver, for the user; null while its file is the same. */
    String change() {
        return change;
    }

    /**
     * Returns the idle strategy of a client that waits for the driver. It yields, and throws once
     * the driver was replaced or removed.
     */
    IdleStrategy awaitingStrategy() {
        return new IdleStrategy() {
            @Override
            public void idle(final int workCount) {
                if (workCount == 0) {
                    idle();
                }
            }

            @Override
            public void idle() {
                if (change != null) {
                    throw new AeronException(change);
                }
                YieldingIdleStrategy.INSTANCE.idle();
            }

            @Override
            public void reset() {
                // it has no state
            }
        };
    }

    @Override
    public void close() {
        isClosed = true;
        LockSupport.unpark(thread);
    }
}
