package io.quorate.storage.segment;

import io.quorate.FileErrorMessages;
import io.quorate.storage.LogChunks;
import java.io.IOException;
import java.util.Collection;
import java.util.List;

/**
 * Repairs the files of a recovered log before it goes on: removes what is not part of the log and
 * syncs what may not be on the disk.
 */
final class SegmentRepair {
    private static final int TRIM_BYTES = 4 << 10;      // smaller remainders stay

    private final List<SealedSegment> sealed;
    private final List<SealedSegment> voided;
    private final Collection<IndexedSegment> superseded;
    private final LogChunks<IndexedSegment> kept;
    private final int[] ends;
    private final SegmentTail[] tails;

    /**
     * Plans the repair of a log.
     *
     * @param sealed the segments from the log's beginning on
     * @param voided the segments before those
     * @param superseded segments of {@code sealed} that later ones replaced, newest first
     * @param kept the segments that hold the log
     * @param ends the end of the last good batch in each of {@code sealed}
     * @param tails what follows that end
     */
    SegmentRepair(final List<SealedSegment> sealed, final List<SealedSegment> voided,
            final Collection<IndexedSegment> superseded, final LogChunks<IndexedSegment> kept,
            final int[] ends, final SegmentTail[] tails) {
        this.sealed = sealed;
        this.voided = voided;
        this.superseded = superseded;
        this.kept = kept;
        this.ends = ends;
        this.tails = tails;
    }

    /**
     * Sets a torn tail aside, deletes superseded and empty segments, and frees unused space. It
     * works from the newest segment to the oldest, so that after a crash the next recovery finds
     * the same log.
     */
    void clean() throws IOException {
        for (int place = sealed.size() - 1; place >= 0; place--) {
            final SealedSegment segment = sealed.get(place);
            final int end = ends[place];
            final SegmentTail tail = tails[place];
            FileErrorMessages.on(segment.file(), () -> clean(segment, end, tail));
        }
        for (int place = voided.size() - 1; place >= 0; place--) {
            voided.get(place).delete();
        }
        for (final IndexedSegment segment : superseded) {
            segment.delete();
        }
    }

    private static void clean(final SealedSegment segment, final int end, final SegmentTail tail)
            throws IOException {
        if (tail.end() > end) {
            segment.setAside(end, tail.end());
        } else if (end == 0) {
            segment.delete();
        } else if (tail.endsLog() || segment.memory().capacity() - end > TRIM_BYTES) {
            segment.trim(end);
        }
    }

    /**
     * Writes all entries after {@code index} again; the whole log if it does not hold that entry.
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
     * Writes the valid bytes again, from {@code fromPosition} in segment {@code fromNumber} on, and
     * the zero length field that follows them.
     */
    void rewrite(final int fromNumber, final int fromPosition) throws IOException {
        for (int place = 0; place < sealed.size(); place++) {
            final SealedSegment segment = sealed.get(place);
            if (segment.number() >= fromNumber && ends[place] > 0) {
                segment.rewrite(segment.number() == fromNumber ? fromPosition : 0,
                        ends[place] + Integer.BYTES);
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
