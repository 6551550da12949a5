package io.quorate.storage.segment;

import io.quorate.OsErrorClassifier;
import io.quorate.internal.files.FileErrorMessages;
import java.io.IOException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Creates the next segment ahead of use and deletes segments that the log no longer needs. A
 * background thread does the work.
 *
 * <p>If the log needs room for a batch that is longer than the next segment, the pool replaces that
 * segment by a longer one. The one after it is as long, since such entries seldom come alone.
 *
 * <p>If the disk has no room for the next segment, the log continues in the one it has. The pool
 * tries again after a segment was deleted and when the log needs the next one. Only if there is
 * still no room then, the log fails.
 */
final class SegmentPool implements StorageThread.Task {
    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(100);

    private final Segments segments;
    private final LogEndRecorder recorder;
    private final FailureLatch failure;
    private final StorageThread thread;
    private final PagePrefault prefault = new PagePrefault();
    private final Queue<IndexedSegment> toDelete = new ConcurrentLinkedQueue<>();
    private volatile IndexedSegment next;
    private volatile IndexedSegment tooShort;    // was the next one, and is to be replaced
    private volatile int wantedBatchLength;
    private volatile int expectedEntries;    // as many as the last segment held
    private volatile int expectedRuns;
    private IndexedSegment taken;            // owned by the log's thread
    private volatile boolean isClosing;
    private int nextNumber;
    private volatile boolean isDiskFull;     // the next segment found no room
    private volatile boolean isNeededNow;    // the log waits for it
    private boolean isRetried;

    /** Starts a thread of that name, which creates the segment of that number. */
    SegmentPool(final String name, final FailureLatch failure, final Segments segments,
            final LogEndRecorder recorder, final int nextNumber) {
        this.segments = segments;
        this.recorder = recorder;
        this.failure = failure;
        this.nextNumber = nextNumber;
        this.thread = StorageThread.start(name, failure, this);
    }

    @Override
    public boolean work() throws IOException {
        if (isClosing && next != null) {
            toDelete.add(next);             // it was never used
            next = null;
        }
        if (!isClosing && prefault.work()) {    // first: the log may already write there
            return true;
        }
        final boolean isMissing = next == null;  // read first: it is cleared after tooShort is set
        if (tooShort != null) {
            deleteTooShort();
        }
        if (isMissing && !isClosing && (!isDiskFull || isRetried || isNeededNow)) {
            make();
            return true;
        }
        final IndexedSegment segment = toDelete.peek();
        final boolean isDeleted = segment != null && segment.delete();
        if (isDeleted) {
            toDelete.remove();
            isRetried = true;
        }
        return isDeleted;
    }

    private void deleteTooShort() throws IOException {
        nextNumber = tooShort.number();
        tooShort.delete();
        tooShort = null;
    }

    private void make() throws IOException {
        isRetried = false;
        try {
            final OpenSegment made = create(wantedBatchLength);
            prefault.begin(made);
            next = new IndexedSegment(made, expectedEntries, expectedRuns);
            nextNumber++;
            isDiskFull = false;
            isNeededNow = false;
        } catch (final IOException e) {
            if (isNeededNow || !OsErrorClassifier.isDiskFull(e)) {
                throw FileErrorMessages.naming(segments.fileOf(nextNumber), e);
            }
            isDiskFull = true;
            StorageLogger.warn("the disk is full: there is no space for "
                    + segments.fileOf(nextNumber) + " (" + e.getMessage() + "); the member will"
                    + " stop when its current log file is full; free some disk space");
        }
    }

    private OpenSegment create(final int batchLength) throws IOException {
        if (batchLength > segments.maxBatchLength()) {
            return segments.createFor(nextNumber, batchLength);
        }
        return recorder.isFormat2() ? segments.reuse(nextNumber) : segments.create(nextNumber);
    }

    /**
     * Returns whether the next segment is ready for a batch of {@code batchLength} bytes. If not,
     * it may ask for a longer segment or retry after a full disk, so call it only when a new
     * segment is needed.
     */
    boolean isReady(final int batchLength) {
        if (batchLength > segments.maxBatchLength()) {
            want(batchLength);
        }
        final IndexedSegment ready = next;
        final boolean isReady = ready != null
                && (batchLength <= segments.maxBatchLength() || ready.open().room() >= batchLength);
        if (ready == null) {
            retryIfDiskWasFull();
        }
        return isReady;
    }

    private void want(final int batchLength) {
        wantedBatchLength = Math.max(wantedBatchLength, batchLength);
        final IndexedSegment ready = next;
        if (ready != null && ready.open().room() < batchLength) {
            tooShort = ready;
            next = null;
            thread.wake();
        }
    }

    private void retryIfDiskWasFull() {
        if (isDiskFull && !isNeededNow) {
            isNeededNow = true;
            thread.wake();
        }
    }

    /**
     * Returns the next segment, which is empty and takes a batch of that length. Waits
     * until there is one. This is the only wait of the log's thread;
     * {@link io.quorate.port.LogStorage#hasRoom} tells how to avoid it.
     */
    IndexedSegment take(final int batchLength) {
        if (taken != null) {
            expectedEntries = taken.count();
            expectedRuns = taken.runCount();
        }
        while (!isReady(batchLength)) {
            failure.check();
            LockSupport.parkNanos(this, PAUSE_NS);
        }
        taken = next;
        wantedBatchLength = batchLength;
        next = null;
        thread.wake();
        return taken;
    }

    /**
     * Tells the pool that a sync has ended, so a segment that was being synced can be deleted now.
     */
    void wake() {
        if (!toDelete.isEmpty()) {          // not after each sync: spare a context switch
            thread.wake();
        }
    }

    /** Deletes a segment in the background, after all that were scheduled before. */
    void scheduleDelete(final IndexedSegment segment) {
        toDelete.add(segment);
        thread.wake();
    }

    /**
     * Closes the pool, and waits until all scheduled segments and the unused next segment are
     * deleted.
     */
    void close() {
        isClosing = true;
        thread.close();
        toDelete.forEach(IndexedSegment::close);    // not empty only if the thread failed
        if (next != null) {
            next.close();
        }
        if (tooShort != null) {
            tooShort.close();
        }
        try {
            segments.close();
        } catch (final IOException e) {
            failure.set(e);
        }
    }

    /**
     * Touches the pages of a new mapped segment ahead of the log. The first store to a mapped page
     * faults, which takes longer than writing the entries that fit into the page; so a background
     * thread does it. Adding 0 changes nothing, so the log can already write to the segment. Owned
     * by the segment pool's thread.
     */
    private static final class PagePrefault {
        private static final int PAGE = 4 << 10;
        private static final int PAGES_AT_A_TIME = 256;

        private UnsafeBuffer memory = new UnsafeBuffer(0, 0);
        private int next;

        /** Starts pre-faulting a new segment's pages, and abandons the previous segment. */
        void begin(final OpenSegment segment) {
            if (segment.isStoredTo()) {
                memory = segment.memory();
                next = 0;
            }
        }

        /**
         * Touches some more pages.
         *
         * @return false if none are left
         */
        boolean work() {
            if (next >= memory.capacity()) {
                return false;
            }
            final int end = Math.min(memory.capacity(), next + PAGES_AT_A_TIME * PAGE);
            for (; next < end; next += PAGE) {
                memory.getAndAddInt(next, 0);
            }
            return true;
        }
    }
}
