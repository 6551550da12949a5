package io.quorate.storage.segment;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Holds the last published and the last durable index. The log's thread publishes and truncates,
 * the sync thread reports what has become durable, and any thread reads.
 *
 * <p>Each truncation starts a new generation. A sync that started in an older generation proves
 * nothing, as later entries may have the same indexes.
 */
final class DurabilityWatermark {
    private final AtomicLong published;
    private final AtomicLong durable;
    private volatile long generation;
    private volatile long requests;
    private long publications;               // the log's thread's copy of requests

    /** Starts with a log that is published and durable up to {@code index}. */
    DurabilityWatermark(final long index) {
        published = new AtomicLong(index);
        durable = new AtomicLong(index);
    }

    long published() {
        return published.get();
    }

    long durable() {
        return durable.get();
    }

    /** The number of truncations so far. Callers must read it before {@link #published}. */
    long generation() {
        return generation;
    }

    /**
     * A counter that rises whenever there is something to sync. Read it before {@link #generation}.
     */
    long requests() {
        return requests;
    }

    /** Sets the last published index. Called by the log's thread. */
    void publish(final long index) {
        published.setRelease(index);
        requests = ++publications;
    }

    /** Sets the published and the durable index together, for entries that need no sync. */
    void publishDurable(final long index) {
        published.setRelease(index);
        durable.setRelease(index);
    }

    /** Removes entries from {@code index} on. Called by the log's thread. */
    synchronized void truncate(final long index) {
        published.set(Math.min(published.get(), index - 1));
        durable.set(Math.min(durable.get(), index - 1));
        generation = generation + 1;         // written last: its readers see the indexes above
        requests = ++publications;           // a sync under way no longer counts: ask for another
    }

    /**
     * Resets the published and the durable index to {@code index}, up to which a snapshot holds
     * everything. Called by the log's thread.
     */
    synchronized void reset(final long index) {
        published.set(index);
        durable.set(index);
        generation = generation + 1;
        requests = ++publications;
    }

    /**
     * Records that a sync covered everything up to {@code index}, unless the log was truncated
     * since {@code ofGeneration} was read.
     */
    synchronized void markDurable(final long index, final long ofGeneration) {
        if (ofGeneration == generation) {
            durable.accumulateAndGet(index, Math::max);      // publishDurable takes no lock
        }
    }
}
