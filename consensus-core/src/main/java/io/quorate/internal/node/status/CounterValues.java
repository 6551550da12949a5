package io.quorate.internal.node.status;

import io.quorate.internal.node.status.CountersFile.CountersFileWriter;
import io.quorate.internal.ports.DirectoryLock;
import io.quorate.internal.threads.ThreadJoiner;
import io.quorate.node.NodeCounter;
import io.quorate.node.Outcome;
import io.quorate.port.StorageException;
import io.quorate.raft.Role;
import io.quorate.wire.Message;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersManager;
import org.agrona.concurrent.status.CountersReader;

/**
 * Stores a node's counters. The node's thread works on plain values. Other threads and processes
 * see them in shared memory, once {@link #publish} has copied them at the end of the duty cycle.
 */
public final class CounterValues {
    private static final NodeCounter[] ALL = NodeCounter.values();
    private static final Role[] ROLES = Role.values();

    private final long[] values = new long[ALL.length];
    private final long[] published = new long[ALL.length];
    private final AtomicCounter[] counters = new AtomicCounter[ALL.length];
    private CountersFileCreator maker;         // null if the counters stay in memory
    private boolean isFileDue;

    /** Allocates the shared counters in that manager's buffers. */
    public CounterValues(final CountersManager manager) {
        allocate(manager);
    }

    private void allocate(final CountersManager manager) {
        for (final NodeCounter counter : ALL) {
            final AtomicCounter allocated = manager.newCounter(counter.label());
            allocated.setRelease(published[indexOf(counter)]);
            counters[indexOf(counter)] = allocated;
        }
    }

    /** Sets a counter. */
    public void set(final NodeCounter counter, final long value) {
        values[indexOf(counter)] = value;
    }

    /** Returns a counter's value in this cycle. */
    public long get(final NodeCounter counter) {
        return values[indexOf(counter)];
    }

    /** Returns the role that {@link NodeCounter#ROLE} stands for. */
    public Role role() {
        return ROLES[(int) get(NodeCounter.ROLE)];
    }

    /** Adds to a counter. */
    public void add(final NodeCounter counter, final long more) {
        values[indexOf(counter)] += more;
    }

    /** Adds 1 to a counter. */
    public void increment(final NodeCounter counter) {
        add(counter, 1);
    }

    /** Counts a request that was answered with this outcome. */
    public void countAnswer(final Outcome outcome) {
        increment(switch (outcome) {
            case COMMITTED, ANSWER_TOO_LONG -> NodeCounter.COMMITTED;
            case NOT_LEADER -> NodeCounter.NOT_LEADER;
            case BACK_PRESSURED -> NodeCounter.BACK_PRESSURED;
            case INDETERMINATE -> NodeCounter.INDETERMINATE;
            case SESSION_EXPIRED -> NodeCounter.SESSION_EXPIRED;
            case SESSIONS_FULL -> NodeCounter.SESSIONS_FULL;
            case OUT_OF_SEQUENCE -> NodeCounter.OUT_OF_SEQUENCE;
            case UNSUPPORTED -> NodeCounter.UNSUPPORTED;
            case ANSWERED -> NodeCounter.ANSWERED;
            case TOO_LARGE -> NodeCounter.TOO_LARGE;
            case OVERLOADED -> NodeCounter.OVERLOADED;
            case REFUSED -> NodeCounter.ORDERS_REFUSED;
            case ACCEPTED, STOPPED ->
                throw new IllegalArgumentException(outcome + " is not an answer of a node");
        });
    }

    /** Counts a frame that was dropped for this reason. */
    public void countDropped(final Message.Validity validity) {
        increment(switch (validity) {
            case MALFORMED -> NodeCounter.MALFORMED;
            case UNKNOWN_VERSION -> NodeCounter.UNKNOWN_VERSION;
            case CORRUPT -> NodeCounter.CORRUPT;
            case WRONG_CLUSTER -> NodeCounter.WRONG_CLUSTER;
            case SOUND -> throw new IllegalArgumentException("a sound frame is not dropped");
        });
    }

    /** Makes the changed values visible to all threads. */
    public void publish() {
        if (isFileDue) {
            moveToFile();
        }
        for (int i = 0; i < published.length; i++) {
            final long value = values[i];
            if (value != published[i]) {
                published[i] = value;
                counters[i].setRelease(value);
            }
        }
    }

    /** The published value. Any thread. */
    public long published(final NodeCounter counter) {
        return counters[indexOf(counter)].get();
    }

    /**
     * Moves the shared counters to a file in that directory, as soon as it can be created.
     *
     * @param isLockNeeded whether storage has not locked the directory
     */
    public void keepInFile(final Path directory, final boolean isLockNeeded) {
        maker = new CountersFileCreator(directory, ALL.length, isLockNeeded);
        moveToFile();
    }

    private void moveToFile() {
        final CountersFile file = maker.made();
        isFileDue = file == null;
        if (file != null) {
            allocate(file.manager());
            file.complete();
        }
    }

    /** Reads the counters in that directory, whether the node runs or not. */
    public static CountersReader readFile(final Path directory) {
        return CountersFile.read(directory);
    }

    /** Unlocks the directory if it was locked for the counters. They can still be read. */
    public void closeFile() {
        CloseHelper.close(maker);
    }

    @SuppressWarnings("EnumOrdinal")
    private static int indexOf(final NodeCounter counter) {
        return counter.ordinal();
    }

    /**
     * Creates the counters file. If that fails, the node runs without the file, and a thread tries
     * again after a second, then after two, and at last every minute. If the file is not mapped,
     * that thread then copies the counters to it every 10 ms.
     *
     * <p>Storage on disk has locked the directory. If storage is in memory, the directory is locked
     * here first, so that the file of another member is never replaced.
     */
    private static final class CountersFileCreator implements AutoCloseable {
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
        CountersFileCreator(final Path directory, final int count, final boolean isLockNeeded) {
            this.directory = directory;
            this.count = count;
            this.isLockNeeded = isLockNeeded;
            try {
                make();
            } catch (final IOException e) {
                LOGGER.log(Level.WARNING, "cannot create the counters file in " + directory
                        + " (" + e + "), so no other process can read the counters; the member"
                        + " keeps running and will try again: free some disk space, and check that"
                        + " this user can write there");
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
                    LOGGER.log(Level.DEBUG, "still cannot create the counters file", e);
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
        CountersFile made() {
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
}
