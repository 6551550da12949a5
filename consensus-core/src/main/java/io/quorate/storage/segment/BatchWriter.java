package io.quorate.storage.segment;

import io.quorate.wire.EntryFrame;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Writes new entries to the end of the log, into a batch of the newest segment.
 * <pre>
 *  [ batch | batch | header | frame | frame | 0 0 0 0 0 0 ]
 *                  ^ batchPosition          ^ end         ^ limit
 * </pre>
 * Owned by the log's thread.
 */
final class BatchWriter {
    private static final int NONE = -1;

    private final long identity;
    private long lastIndex;
    private long lastTerm;
    private IndexedSegment segment;          // null if the next entry needs a new one
    private OpenSegment open;                // the same segment, for writing
    private UnsafeBuffer batch;              // memory of the batch
    private int batchPosition = NONE;        // NONE while no batch is open
    private int end;                         // of the last frame, within the batch
    private long batchFirst;
    private long batchTermBefore;
    private int digest;                      // of the frames in the open batch

    /** Creates the writer of a log that ends with that entry. It has no segment yet. */
    BatchWriter(final long identity, final long lastIndex, final long lastTerm) {
        this.identity = identity;
        this.lastIndex = lastIndex;
        this.lastTerm = lastTerm;
    }

    long lastTerm() {
        return lastTerm;
    }

    long lastIndex() {
        return lastIndex;
    }

    IndexedSegment segment() {
        return segment;
    }

    /** The first entry of the open batch; {@link Long#MAX_VALUE} if none is open. */
    long firstUnpublished() {
        return batchPosition == NONE ? Long.MAX_VALUE : batchFirst;
    }

    /**
     * Returns how many bytes of frames fit into the open batch or, if none is open, into a new
     * batch of this segment.
     */
    int room() {
        if (batchPosition != NONE) {
            return batch.capacity() - end;
        }
        return segment == null ? -1 : open.room() - Batch.HEADER_LENGTH;
    }

    /**
     * Returns how many bytes of frames still fit into this segment, in the open batch or in a later
     * one.
     */
    int roomAhead() {
        return batchPosition == NONE ? room()
                : Math.max(room(), open.room() - end - Batch.HEADER_LENGTH);
    }

    boolean isBacklogged() {
        return segment != null && open.isBacklogged();
    }

    /** Makes an empty segment the one that entries are written to. No batch may be open. */
    void switchTo(final IndexedSegment empty) {
        segment = empty;
        open = empty.open();
        segment.reset(lastIndex + 1);
    }

    /** Opens a batch for a frame of that length, if none is open. {@link #room} must be enough. */
    void begin(final int frameLength) {
        if (batchPosition != NONE) {
            return;
        }
        end = Batch.HEADER_LENGTH;
        batchPosition = open.begin(end + frameLength);
        batch = open.batch();
        batchFirst = lastIndex + 1;
        batchTermBefore = lastTerm;
        digest = 0;
        segment.beginRun();
    }

    /** Writes a frame into the open batch, which must have room for it. */
    void write(final long term, final int type, final int count, final DirectBuffer head,
            final DirectBuffer body, final int offset, final int length) {
        segment.add(batchPosition + end, count);
        final int frame = end;
        end += EntryFrame.write(batch, end, lastIndex + 1, EntryFrame.kind(term, type, count),
                head, body, offset, length);
        addToDigest(batch, frame);
        lastIndex += count;
        lastTerm = term;
    }

    /**
     * Copies whole frames into the open batch, as many as fit.
     *
     * @return the offset of the first frame that was not copied
     */
    int writeRun(final DirectBuffer frames, final int from, final int to) {
        final int shift = end - from;
        final int stop = Math.min(to, batch.capacity() - shift);
        int at = from;
        int newest = from;
        while (at < stop) {
            final int next = at + EntryFrame.frameLengthAt(frames, at);
            if (next > stop) {
                break;
            }
            final int count = EntryFrame.count(frames, at);
            segment.add(batchPosition + at + shift, count);
            lastIndex += count;
            addToDigest(frames, at);
            newest = at;
            at = next;
        }
        if (at > from) {
            lastTerm = EntryFrame.term(frames, newest);
            batch.putBytes(end, frames, from, at - from);
            end = at + shift;
        }
        return at;
    }

    private void addToDigest(final DirectBuffer memory, final int frame) {
        digest = Batch.digest(digest, EntryFrame.crc(memory, frame));
    }

    /** Publishes the open batch, if there is one. */
    void publish(final long durableIndex, final boolean isFormat2) {
        if (batchPosition != NONE) {
            Batch.seal(batch, batchPosition, segment.number(), identity, batchFirst, lastIndex,
                    batchTermBefore, durableIndex);
            if (isFormat2) {
                Batch.vouch(batch, end, digest);
            }
            open.publish(end);
            batchPosition = NONE;
        }
    }

    /**
     * Resets the log to continue after this entry. Call {@link #switchTo} with an empty segment
     * next.
     */
    void resetTo(final long index, final long term) {
        lastIndex = index;
        lastTerm = term;
        segment = null;
    }

    /**
     * Marks the open batch, the first of its segment, as the start of a new log: recovery ignores
     * everything before it.
     */
    void markReset() {
        batchTermBefore = Batch.anew(batchTermBefore);
    }

    /** Sets the last entry after a truncation. No batch may be open. */
    void truncateTo(final long newLastIndex, final long newLastTerm, final boolean isSegmentKept) {
        lastIndex = newLastIndex;
        lastTerm = newLastTerm;
        segment = isSegmentKept ? segment : null;
    }
}
