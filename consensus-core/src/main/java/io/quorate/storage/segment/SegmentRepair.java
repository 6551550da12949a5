package io.quorate.storage.segment;

import io.quorate.internal.disk.LogChunks;
import io.quorate.internal.files.FileErrorMessages;
import java.io.IOException;
import java.util.Collection;
import java.util.List;

/**
 * Repairs the files of a recovered log before it goes on: removes what is not part of the log and
 * syncs what may not be on the disk.
 *
 * @param tails those of the segments from the log's beginning on, oldest first
 * @param voided the segments before that beginning
 * @param superseded segments that later ones replaced, newest first
 * @param kept the segments that hold the log
 */
record SegmentRepair(List<SegmentTail> tails, List<SealedSegment> voided,
        Collection<IndexedSegment> superseded, LogChunks<IndexedSegment> kept) {
    /**
     * Sets a torn tail aside, deletes superseded and empty segments, and frees unused space. It
     * works from the newest segment to the oldest, so that after a crash the next recovery finds
     * the same log.
     */
    void clean() throws IOException {
        for (int place = tails.size() - 1; place >= 0; place--) {
            FileErrorMessages.on(tails.get(place).segment().file(), tails.get(place)::remove);
        }
        for (int place = voided.size() - 1; place >= 0; place--) {
            voided.get(place).delete();
        }
        for (final IndexedSegment segment : superseded) {
            segment.delete();
        }
    }

    /**
     * Rewrites the entries after {@code index} in place, so that the next sync covers them.
     * Rewrites the whole log if {@code index} lies before it.
     *
     * @return the number of the first segment that was written to
     */
    int rewriteAfter(final long index) throws IOException {
        if (kept.size() == 0 || index < kept.first().base()) {
            rewrite(0, 0);
            return 0;
        }
        final IndexedSegment segment = kept.holding(Math.min(index, kept.last().last()));
        final long last = Math.min(index, segment.last());
        rewrite(segment.number(), last < segment.base() ? 0 : segment.endOf(last));
        return segment.number();
    }

    /**
     * Rewrites the log's bytes in place, starting at {@code fromPosition} in segment
     * {@code fromNumber}. Includes the zero length that ends each segment.
     */
    void rewrite(final int fromNumber, final int fromPosition) throws IOException {
        for (final SegmentTail tail : tails) {
            final SealedSegment segment = tail.segment();
            if (segment.number() >= fromNumber && tail.start() > 0) {
                segment.rewrite(segment.number() == fromNumber ? fromPosition : 0,
                        tail.start() + Integer.BYTES);
            }
        }
    }

    /** Syncs the segments that hold the log, from segment {@code fromNumber} on. */
    void force(final int fromNumber) throws IOException {
        for (int place = 0; place < kept.size(); place++) {
            if (kept.get(place).number() >= fromNumber) {
                kept.get(place).force();
            }
        }
    }
}
