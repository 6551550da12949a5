package io.quorate.storage.segment;

import io.quorate.storage.LogChunks;
import java.io.IOException;

/**
 * Syncs the segments of a log with {@code durability = page-cache} when it is closed, so that it
 * survives power loss afterwards. Runs on a thread of its own, which is never interrupted.
 */
final class SyncOnCloseTask implements StorageThread.Task {
    private final LogChunks<IndexedSegment> segments;
    private final int syncedSegment;
    private int next;

    private SyncOnCloseTask(final LogChunks<IndexedSegment> segments, final int syncedSegment) {
        this.segments = segments;
        this.syncedSegment = syncedSegment;
    }

    /**
     * Syncs all segments that were not on the disk when the log was opened. Returns when that is
     * done or the failure is latched.
     */
    static void run(final LogChunks<IndexedSegment> segments, final LogEndRecorder recorder,
            final String name, final FailureLatch failure) {
        recorder.onSyncing();
        StorageThread.start("quorate-sync " + name, failure,
                new SyncOnCloseTask(segments, recorder.syncedSegment())).close();
    }

    @Override
    public boolean work() throws IOException {
        if (next == segments.size()) {
            return false;
        }
        final IndexedSegment segment = segments.get(next++);
        if (segment.number() > syncedSegment) {
            segment.forceWhole();
        }
        return true;
    }
}
