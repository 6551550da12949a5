package io.quorate.storage.segment;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Syncs published batches to the disk, on a thread of its own. One sync covers all batches that
 * were published while the one before it ran.
 */
final class BackgroundLogSyncer implements StorageThread.Task {
    private final DurabilityWatermark watermark;
    private final SegmentPool pool;
    private final Queue<IndexedSegment> added = new ConcurrentLinkedQueue<>();
    private final List<IndexedSegment> dirty = new ArrayList<>();   // oldest first
    private final FailureLatch failure;
    private final StorageThread thread;
    private long handledRequests;
    private volatile Runnable waker = () -> {};

    /** Starts a thread of that name. */
    BackgroundLogSyncer(final String name, final FailureLatch failure,
            final DurabilityWatermark watermark, final SegmentPool pool) {
        this.failure = failure;
        this.watermark = watermark;
        this.pool = pool;
        handledRequests = watermark.requests();
        thread = StorageThread.start(name, failure, this);
    }

    /**
     * Sets the callback that runs after each sync, once the sync's result or failure can be read.
     */
    void wakeBy(final Runnable next) {
        waker = next;
    }

    /** Makes the thread look for something to sync. */
    void wake() {
        thread.wake();
    }

    /** Ends the thread after it has synced what was published. */
    void close() {
        thread.close();
    }

    /** Adds the segment that batches are published in from now on. Called by the log's thread. */
    void add(final IndexedSegment segment) {
        added.add(segment);
    }

    @Override
    public boolean work() throws IOException {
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
            waker.run();
        }
        handledRequests = requests;
        pool.wake();
        return true;
    }

    private void sync() throws IOException {
        final long generation = watermark.generation();
        final long index = watermark.published();    // the sync covers this much at least
        addNewSegments();
        for (int i = 0; i < dirty.size(); i++) {
            dirty.get(i).force();
        }
        while (dirty.size() > 1) {
            dirty.remove(0);                         // only the newest gets more batches
        }
        watermark.markDurable(index, generation);
    }

    private void addNewSegments() {
        IndexedSegment segment = added.poll();
        while (segment != null) {
            dirty.add(segment);
            segment = added.poll();
        }
    }
}
