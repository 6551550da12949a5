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
final class Syncer implements StorageThread.Task {
    private final DurabilityWatermark watermark;
    private final SegmentPool pool;
    private final Queue<IndexedSegment> added = new ConcurrentLinkedQueue<>();
    private final List<IndexedSegment> dirty = new ArrayList<>();   // oldest first
    private long handledRequests;

    Syncer(final DurabilityWatermark watermark, final SegmentPool pool) {
        this.watermark = watermark;
        this.pool = pool;
        this.handledRequests = watermark.requests();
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
        final long generation = watermark.generation();
        final long index = watermark.published();    // the sync covers this much at least
        addNewSegments();
        for (final IndexedSegment segment : dirty) {
            segment.force();
        }
        dirty.subList(0, dirty.size() - 1).clear();     // only the newest gets more batches
        watermark.markDurable(index, generation);
        handledRequests = requests;
        pool.wake();
        return true;
    }

    private void addNewSegments() {
        IndexedSegment segment = added.poll();
        while (segment != null) {
            dirty.add(segment);
            segment = added.poll();
        }
    }
}
