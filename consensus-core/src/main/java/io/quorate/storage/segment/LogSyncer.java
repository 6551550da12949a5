package io.quorate.storage.segment;

import io.quorate.internal.disk.LogChunks;
import io.quorate.port.Durability;
import io.quorate.port.StorageException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Makes a log's published entries durable, and knows how far they are. With {@code fsync} a
 * background thread syncs them: one sync covers all batches that were published while the one
 * before it ran. With {@code page-cache} they are durable at once, except while a sync is
 * {@linkplain #require required}. Called by the log's thread.
 *
 * <p>No entry counts as durable before the {@link LogEndFile} has it as its end. With {@code fsync}
 * the background thread sets that mark, so it does not matter who writes the batch, or when.
 */
final class LogSyncer {
    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(50);

    private final String threadName;
    private final FailureLatch failure;
    private final SegmentPool pool;
    private final LogEndRecorder recorder;
    private final boolean isAlwaysSynced;
    private final DurabilityWatermark watermark;
    private final Queue<IndexedSegment> added = new ConcurrentLinkedQueue<>();
    private final List<IndexedSegment> dirty = new ArrayList<>();   // the thread's; oldest first
    private StorageThread thread;            // null until the first sync
    private long requiredIndex;
    private long handledRequests;            // the thread's
    private long resetIndex;                 // argument of the last onReset()
    private volatile Runnable waker = () -> {};

    /** For a log that is durable up to that entry. */
    LogSyncer(final LogSettings settings, final FailureLatch failure, final SegmentPool pool,
            final LogEndRecorder recorder, final LogEndFile end, final long lastIndex,
            final long lastTerm) {
        threadName = "quorate-sync " + settings.name();
        this.failure = failure;
        this.pool = pool;
        this.recorder = recorder;
        isAlwaysSynced = settings.durability() == Durability.FSYNC;
        watermark = new DurabilityWatermark(end, isAlwaysSynced, lastIndex, lastTerm);
    }

    long published() {
        return watermark.published();
    }

    /** Returns the index of the last durable entry. Any thread may call it. */
    long durable() {
        return watermark.durable();
    }

    /**
     * Returns the durable index to write into a batch header, which recovery relies on. After
     * {@link #onReset} it is 0 until a later entry is synced, as the log's files prove nothing
     * before that.
     */
    long knownDurable() {
        final long durable = watermark.durable();
        return durable > resetIndex ? durable : 0;
    }

    /**
     * Sets what runs after each sync; false if syncs are the exception. See
     * {@link io.quorate.port.LogStorage#wakeBy}.
     */
    boolean wakeBy(final Runnable next) {
        waker = next;
        return isAlwaysSynced;
    }

    /** Records that the next sync must cover {@code segment}, unless that is deleted before. */
    void onSegment(final IndexedSegment segment) {
        if (!isAlwaysSynced) {
            added.removeIf(IndexedSegment::isGone);      // a sync may never come
        }
        added.add(segment);
    }

    /** See {@link io.quorate.port.LogStorage#requireSync}. */
    void require(final long index) {
        if (index > watermark.durable()) {
            requiredIndex = Math.max(requiredIndex, index);
        }
    }

    void onPublished(final long lastIndex, final long lastTerm) {
        watermark.publish(lastIndex, lastTerm);
        if (!isAlwaysSynced && watermark.durable() >= requiredIndex) {
            watermark.waiveSync();
            return;
        }
        watermark.requestSync();
        if (thread == null) {
            thread = StorageThread.start(threadName, failure, this::syncIfRequested);
        }
        thread.wake();
    }

    /** Records that the entries from {@code index} on are removed, before their files are. */
    void onTruncated(final long index, final long termBefore) {
        requiredIndex = Math.min(requiredIndex, index - 1);
        watermark.truncate(index, termBefore);
        if (watermark.durable() < watermark.published()) {
            thread.wake();
        }
    }

    /**
     * Records that the log restarts after {@code index}, which a snapshot covers, before its files
     * are removed.
     */
    void onReset(final long index, final long term) {
        resetIndex = index;
        requiredIndex = 0;
        watermark.reset(index, term);
    }

    /** Waits until all published entries are durable. */
    void awaitDurable() {
        while (watermark.durable() < watermark.published()) {
            failure.check();
            LockSupport.parkNanos(this, PAUSE_NS);
        }
    }

    /**
     * Syncs the whole log, whatever the durability setting, so that a closed log survives power
     * loss.
     */
    void syncAll(final LogChunks<IndexedSegment> segments) {
        close();
        if (!isAlwaysSynced && !failure.isSet()) {
            recorder.onSyncing(published(), watermark.publishedTerm);
            StorageThread.runOnce(threadName, failure, () -> {
                for (int place = 0; place < segments.size(); place++) {
                    if (segments.get(place).number() > recorder.syncedSegment()) {
                        segments.get(place).forceWhole();
                    }
                }
            });
        }
    }

    /** Ends the sync thread after it has synced what was published. Idempotent. */
    void close() {
        if (thread != null) {
            thread.close();
        }
    }

    /**
     * After any failure of a {@code page-cache} log, tells the next start how far the log went, as
     * the kernel may drop what it could not write.
     */
    void recordFailure() {
        if (!isAlwaysSynced && failure.isSet()) {
            try {
                recorder.onSyncing(published(), watermark.publishedTerm);
            } catch (final StorageException alsoFailed) {
                // the log's own failure is the one to report
            }
        }
    }

    // ---- the background thread ------------------------------------------------------------------

    private boolean syncIfRequested() throws IOException {
        final long requests = watermark.requests();
        if (requests == handledRequests) {
            return false;
        }
        try {
            sync();
        } catch (final IOException | RuntimeException | Error e) {
            failure.set(e);
            throw e;
        } finally {
            waker.run();                             // once the result or the failure can be read
        }
        handledRequests = requests;
        pool.wake();
        return true;
    }

    private void sync() throws IOException {
        watermark.beginSync();
        for (IndexedSegment segment = added.poll(); segment != null; segment = added.poll()) {
            dirty.add(segment);
        }
        for (int i = 0; i < dirty.size(); i++) {
            if (isAlwaysSynced) {
                dirty.get(i).force();
            } else {
                dirty.get(i).forceWhole();
            }
        }
        while (dirty.size() > 1) {
            dirty.remove(0);                         // only the newest gets more batches
        }
        watermark.endSync();
    }

    /**
     * Holds the last published and the last durable index. The log's thread publishes and
     * truncates, the sync thread reports what has become durable, and any thread reads.
     *
     * <p>Each truncation starts a new generation. A sync that started in an older generation proves
     * nothing, as later entries may have the same indexes.
     */
    private static final class DurabilityWatermark {
        private final LogEndFile end;
        private final boolean isAlwaysSynced;    // if not, the end is the last published entry
        private final AtomicLong published;
        private final AtomicLong durable;
        private long publishedTerm;              // these two change under the lock
        private long generation;
        private volatile long requests;
        private long publications;               // the log's thread's copy of requests
        private long syncedIndex;                // these three describe the sync that is under way
        private long syncedTerm;
        private long syncedGeneration;

        /** Starts with a log that is published and durable up to that entry. */
        DurabilityWatermark(final LogEndFile end, final boolean isAlwaysSynced, final long index,
                final long term) {
            this.end = end;
            this.isAlwaysSynced = isAlwaysSynced;
            published = new AtomicLong(index);
            durable = new AtomicLong(index);
            publishedTerm = term;
        }

        long published() {
            return published.get();
        }

        long durable() {
            return durable.get();
        }

        /** A counter that rises whenever there is something to sync. Read it before a sync. */
        long requests() {
            return requests;
        }

        /** Sets the last published entry. Only a new term takes the lock. */
        void publish(final long index, final long term) {
            if (term == publishedTerm) {
                published.setRelease(index);
            } else {
                synchronized (this) {
                    publishedTerm = term;
                    published.setRelease(index);
                }
            }
            if (!isAlwaysSynced) {
                end.setEnd(index, term);
            }
        }

        void requestSync() {
            requests = ++publications;
        }

        /** Lets the published entries count as durable without a sync. */
        void waiveSync() {
            durable.setRelease(published.getPlain());
        }

        /** Removes entries from {@code index} on. Called by the log's thread. */
        synchronized void truncate(final long index, final long termBefore) {
            if (index <= (isAlwaysSynced ? durable : published).get()) {
                end.setEnd(index - 1, termBefore);
            }
            if (index <= published.get()) {
                published.set(index - 1);
                publishedTerm = termBefore;
            }
            durable.set(Math.min(durable.get(), index - 1));
            generation++;
            requestSync();                       // a sync under way no longer counts
        }

        /** Continues after the last entry of a snapshot. Called by the log's thread. */
        synchronized void reset(final long index, final long term) {
            end.setEnd(0, 0);                    // until the first batch of the new log is written
            published.set(index);
            publishedTerm = term;
            durable.set(index);
            generation++;
            requestSync();
        }

        /** Notes how much the sync that begins now covers at least. */
        synchronized void beginSync() {
            syncedIndex = published.get();
            syncedTerm = publishedTerm;
            syncedGeneration = generation;
        }

        /** Makes the synced entries durable, unless the log was truncated during the sync. */
        synchronized void endSync() {
            if (syncedGeneration == generation) {
                if (isAlwaysSynced) {
                    end.setEnd(syncedIndex, syncedTerm);
                }
                durable.accumulateAndGet(syncedIndex, Math::max);    // waiveSync takes no lock
            }
        }
    }
}
