package io.quorate.storage.segment;

import io.quorate.internal.disk.LogChunk;
import io.quorate.internal.files.FileErrorMessages;
import java.io.IOException;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A segment with an index of its entries. The log's thread owns the index; background threads sync
 * and delete the file, one at a time.
 */
final class IndexedSegment extends LogChunk {
    private final Segment segment;
    private final OpenSegment open;
    private boolean isDeleted;                  // both guarded by this
    private boolean isForcing;
    private volatile boolean isGone;

    IndexedSegment(final Segment segment, final int expectedEntries, final int expectedRuns) {
        super(segment.memory(), expectedEntries, expectedRuns);
        this.segment = segment;
        open = segment instanceof OpenSegment ofThisRun ? ofThisRun : null;
    }

    int number() {
        return segment.number();
    }

    Path file() {
        return segment.file();
    }

    /** The segment for writing; null if an earlier run wrote it. */
    OpenSegment open() {
        return open;
    }

    @Override
    protected UnsafeBuffer memoryAt(final int position) {
        return open == null ? memory() : open.memoryAt(position);
    }

    /** Makes the bytes of the segment durable. Does nothing if it was deleted meanwhile. */
    void force() throws IOException {
        force(false);
    }

    /** Makes the segment and its directory entry durable, if it was left to the page cache. */
    void forceWhole() throws IOException {
        force(true);
    }

    private void force(final boolean isWhole) throws IOException {
        synchronized (this) {
            if (isDeleted) {
                return;
            }
            isForcing = true;
        }
        try {
            if (isWhole) {
                segment.forceWhole();
            } else {
                segment.force();
            }
        } catch (final IOException e) {
            throw FileErrorMessages.naming(segment.file(), e);
        } finally {
            synchronized (this) {
                isForcing = false;
            }
        }
    }

    /**
     * Deletes the file and frees the memory.
     *
     * @return false if the segment is being synced, and nothing was done
     */
    boolean delete() throws IOException {
        synchronized (this) {
            if (isForcing) {
                return false;
            }
            isDeleted = true;
            // Under the lock: a sync may pass over this segment only once it is durably gone.
            FileErrorMessages.on(segment.file(), segment::delete);
        }
        isGone = true;
        free();
        return true;
    }

    /** Whether the file is durably deleted. Never waits. */
    boolean isGone() {
        return isGone;
    }

    /** Frees the memory and closes the file. The file stays. */
    synchronized void close() {
        if (!isDeleted) {
            isDeleted = true;
            segment.close();
            free();
        }
    }
}
