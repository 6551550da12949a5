package io.quorate.storage.segment;

import io.quorate.internal.files.FileErrorMessages;
import io.quorate.port.Durability;
import io.quorate.port.Snapshot;
import io.quorate.port.SnapshotStore;
import io.quorate.port.SnapshotWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/**
 * Stores snapshots as files. Each is written under a temporary name and renamed when it is complete
 * and synced. It is synced with every durability, because older snapshots and the log's beginning
 * are deleted for it. A background thread does all writing; the node's thread only copies bytes
 * into memory.
 *
 * <p>If a snapshot cannot be written, it is given up, as the log still holds everything. The next
 * one may start after 1 s, then after 2 s, and so on up to a minute.
 */
final class FileSnapshotStore implements SnapshotStore {
    private static final long FIRST_PAUSE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long LONGEST_PAUSE_NS = TimeUnit.MINUTES.toNanos(1);

    private final SnapshotDirectory directory;
    private final FailureLatch failure;
    private final Durability durability;
    private final StorageThread thread;
    private final Queue<SnapshotFileWriter> writers = new ConcurrentLinkedQueue<>();
    private final Queue<SnapshotFile> toDelete = new ConcurrentLinkedQueue<>();
    /** Older files stay open while somebody reads them, at most until this store is closed. */
    private final Set<SnapshotFile> superseded = ConcurrentHashMap.newKeySet();
    private SnapshotFile newest;             // this and writer are the node's thread's
    private SnapshotFileWriter writer;
    private volatile long notBeforeNs = System.nanoTime();  // the earliest start of the next write
    private volatile boolean isPostponed;                   // whether the thread waits for that
    private long pauseNs = FIRST_PAUSE_NS;                  // owned by the background thread
    private boolean isClosed;

    /** Opens the snapshots of a directory after {@link SnapshotDirectory#repair}. */
    FileSnapshotStore(final SnapshotDirectory directory, final Durability durability) {
        this.directory = directory;
        this.durability = durability;
        failure = new FailureLatch("the snapshots in " + directory.path(), durability);
        newest = directory.newest();
        thread = StorageThread.start("quorate-snapshots " + directory.path(), failure, this::work);
    }

    private boolean work() {
        final SnapshotFileWriter current = writers.peek();
        if (current != null) {
            final boolean isBusy = work(current);
            if (current.isDone()) {
                writers.remove();
            }
            return isBusy || current.isDone();
        }
        final SnapshotFile old = toDelete.poll();
        if (old != null) {
            delete(old);
        }
        return old != null;
    }

    private boolean work(final SnapshotFileWriter current) {
        if (!isReady() && !current.isAbandoned()) {
            isPostponed = true;              // adoptFinished() wakes this thread again
            return false;
        }
        try {
            final boolean isBusy = current.work();
            pauseNs = current.finishedFile() == null ? pauseNs : FIRST_PAUSE_NS;
            return isBusy;
        } catch (final IOException e) {
            StorageLogger.warn("a snapshot of entry " + current.lastIndex()
                    + " was abandoned, because it cannot be written to " + directory.path() + " ("
                    + FileErrorMessages.describe(FileErrorMessages.naming(directory.unfinished(),
                            e))
                    + "); the log is not compacted until a snapshot succeeds; "
                    + FileErrorMessages.remedy(e) + "; the next attempt is in "
                    + pauseNs / FIRST_PAUSE_NS + " s");
            notBeforeNs = System.nanoTime() + pauseNs;
            pauseNs = Math.min(2 * pauseNs, LONGEST_PAUSE_NS);
            current.fail();
            return true;
        }
    }

    /** Deletes an old snapshot. If that fails, the next start deletes it. */
    private void delete(final SnapshotFile old) {
        try {
            close(old);
            Files.deleteIfExists(old.file());
        } catch (final IOException e) {
            StorageLogger.warn(old.file() + " is no longer needed, but cannot be removed ("
                    + e + ")");
        }
    }

    private void close(final SnapshotFile old) {
        superseded.remove(old);
        old.close();
    }

    @Override
    public boolean isReady() {
        return System.nanoTime() - notBeforeNs >= 0;
    }

    @Override
    public Snapshot newest() {
        failure.check();
        adoptFinished();
        return newest;
    }

    /** Adopts a snapshot that has become durable as the newest, and resumes postponed writing. */
    void adoptFinished() {
        if (isPostponed && isReady()) {
            isPostponed = false;
            thread.wake();
        }
        final SnapshotFile made = writer == null ? null : writer.finishedFile();
        if (made != null) {
            writer = null;
            final SnapshotFile older = newest;
            newest = made;
            if (older != null) {
                superseded.add(older);
                // At the same entry the older file is gone already, and its name is taken.
                older.supersede(older.file().equals(made.file()) ? this::close
                        : this::scheduleDelete);
            }
        }
    }

    @Override
    public boolean canReplaceNewest() {
        return true;
    }

    @Override
    public SnapshotWriter begin(final long lastIndex, final long lastTerm) {
        failure.check();
        adoptFinished();
        if (writer != null) {
            writer.abandon();
        }
        writer = new SnapshotFileWriter(this, directory, durability, lastIndex, lastTerm);
        writers.add(writer);
        thread.wake();
        return writer;
    }

    void check() {
        failure.check();
    }

    void wake() {
        thread.wake();
    }

    /** Schedules a snapshot file that is no longer needed for deletion in the background. */
    private void scheduleDelete(final SnapshotFile file) {
        toDelete.add(file);
        thread.wake();
    }

    @Override
    public void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        final boolean wasSound = !failure.isSet();
        if (writer != null) {
            writer.abandon();
        }
        thread.close();
        adoptFinished();
        superseded.forEach(SnapshotFile::close);
        if (newest != null) {
            newest.close();
        }
        if (wasSound) {
            failure.check();                 // the caller has not seen it yet
        }
    }
}
