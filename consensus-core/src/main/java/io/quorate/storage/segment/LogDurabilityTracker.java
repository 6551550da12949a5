package io.quorate.storage.segment;

import io.quorate.port.Durability;
import io.quorate.storage.LogChunks;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Makes a log's published entries durable, and knows how far they are: through a
 * {@link BackgroundLogSyncer} with {@code fsync}, at once with {@code page-cache}. Called by the
 * log's thread.
 */
final class LogDurabilityTracker {
    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(50);

    private final String name;
    private final FailureLatch failure;
    private final DurabilityWatermark watermark;
    private final BackgroundLogSyncer syncer;             // null without fsync
    private long resetIndex;                 // argument of the last onReset()

    /** For a log that is durable up to {@code lastIndex}. */
    LogDurabilityTracker(final LogSettings settings, final FailureLatch failure,
            final SegmentPool pool, final long lastIndex) {
        name = settings.name();
        this.failure = failure;
        watermark = new DurabilityWatermark(lastIndex);
        syncer = settings.durability() == Durability.FSYNC
                ? new BackgroundLogSyncer("quorate-sync " + name, failure, watermark, pool) : null;
    }

    long published() {
        return watermark.published();
    }

    /** Returns the index of the last durable entry. Any thread may call it. */
    long durable() {
        return watermark.durable();
    }

    /**
     * Returns the durable index to record in a batch, for recovery to check against. After
     * {@link #onReset} it is 0 until a sync has covered a later entry. Earlier entries count as
     * durable, since a snapshot holds them, but only that sync lets the files prove it.
     */
    long knownDurable() {
        final long durable = watermark.durable();
        return durable > resetIndex ? durable : 0;
    }

    /**
     * Sets what runs after each sync; false if nothing is synced. See
     * {@link io.quorate.port.LogStorage#wakeBy}.
     */
    boolean wakeBy(final Runnable waker) {
        if (syncer != null) {
            syncer.wakeBy(waker);
        }
        return syncer != null;
    }

    /** Records that batches are published in {@code segment} from now on. */
    void onSegment(final IndexedSegment segment) {
        if (syncer != null) {
            syncer.add(segment);
        }
    }

    void onPublished(final long lastIndex) {
        if (syncer == null) {
            watermark.publishDurable(lastIndex);
        } else {
            watermark.publish(lastIndex);
            syncer.wake();
        }
    }

    /** Records that the entries from {@code index} on were removed. */
    void onTruncated(final long index) {
        watermark.truncate(index);
        if (syncer != null) {
            syncer.wake();
        }
    }

    /** Records that the log restarts after {@code index}, which a snapshot covers. */
    void onReset(final long index) {
        resetIndex = index;
        watermark.reset(index);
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
    void syncAll(final LogChunks<IndexedSegment> segments, final LogEndRecorder recorder) {
        if (syncer == null) {
            SyncOnCloseTask.run(segments, recorder, name, failure);
        }
        close();
    }

    /** Ends the sync thread after it has synced what was published. Idempotent. */
    void close() {
        if (syncer != null) {
            syncer.close();
        }
    }
}
