package io.quorate.storage.segment;

import io.quorate.port.Durability;
import io.quorate.storage.LogChunks;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Makes a log's published entries durable, and knows how far they are: through a {@link Syncer}
 * with {@code fsync}, at once with {@code page-cache}. Called by the log's thread.
 */
final class LogSync {
    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(50);

    private final String name;
    private final FailureLatch failure;
    private final DurabilityWatermark watermark;
    private final Syncer syncer;             // null without fsync
    private long resetIndex;                 // argument of the last onReset()

    /** For a log that is durable up to {@code lastIndex}. */
    LogSync(final LogSettings settings, final FailureLatch failure, final SegmentPool pool,
            final long lastIndex) {
        name = settings.name();
        this.failure = failure;
        watermark = new DurabilityWatermark(lastIndex);
        syncer = settings.durability() == Durability.FSYNC
                ? new Syncer("quorate-sync " + name, failure, watermark, pool) : null;
    }

    long published() {
        return watermark.published();
    }

    /** Any thread: the last durable entry. */
    long durable() {
        return watermark.durable();
    }

    /**
     * The durable index to record in a batch, for recovery to check against. After {@link #onReset}
     * everything before counts as durable, since a snapshot holds it, but the files prove that only
     * once a sync has covered an entry after it. Until then this returns 0.
     */
    long knownDurable() {
        final long durable = watermark.durable();
        return durable > resetIndex ? durable : 0;
    }

    /** See {@link io.quorate.port.LogStorage#wakeBy}. */
    boolean wakeBy(final Runnable waker) {
        if (syncer != null) {
            syncer.wakeBy(waker);
        }
        return syncer != null;
    }

    /** Batches are published in that segment from now on. */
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

    /** The entries from that index on are removed. */
    void onTruncated(final long index) {
        watermark.truncate(index);
        if (syncer != null) {
            syncer.wake();
        }
    }

    /** The log begins anew after that index, which a snapshot covers. */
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

    /** Syncs everything, whatever the durability: a log that was closed survives power loss. */
    void syncAll(final LogChunks<IndexedSegment> segments, final LogEndRecorder recorder) {
        if (syncer == null) {
            ClosingSync.run(segments, recorder, name, failure);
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
