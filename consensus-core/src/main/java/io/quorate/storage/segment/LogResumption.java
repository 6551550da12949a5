package io.quorate.storage.segment;

import io.quorate.wire.EntryFrame;
import org.agrona.DirectBuffer;

/**
 * A place behind damage from which the log can go on without a loss. A batch replaces all entries
 * from its first index on. So if the snapshot covers everything before that index, nothing that was
 * written before the batch is needed.
 *
 * @param batch      the position of the batch in its segment
 * @param frame      the position of the first frame that counts
 * @param firstIndex the index of that frame
 * @param termBefore the term of the entry before it
 */
record LogResumption(int batch, int frame, long firstIndex, long termBefore) {
    /** Returns the place at which the whole batch at {@code at} begins. */
    static LogResumption atStartOf(final DirectBuffer memory, final int at) {
        return new LogResumption(at, at + Batch.HEADER_LENGTH, Batch.firstIndex(memory, at),
                Batch.termBefore(memory, at));
    }

    /**
     * Finds such a place in the batch with the intact header at {@code at}; null if it has none.
     */
    static LogResumption in(final DirectBuffer memory, final int at,
            final PreviousRunInfo lastRun) {
        final long needed = lastRun.snapshotIndex() + 1;
        if (Batch.end(memory, at) < 0 || Batch.firstIndex(memory, at) > needed) {
            return null;
        }
        if (Batch.holdsWholeEntries(memory, at)) {
            return atStartOf(memory, at);
        }
        if (Batch.lastIndex(memory, at) >= needed) {
            for (int frame = at + Batch.HEADER_LENGTH; frame < Batch.end(memory, at);
                    frame += EntryFrame.ALIGNMENT) {
                if (continuesSnapshot(memory, at, frame, lastRun)) {
                    return new LogResumption(at, frame, needed, lastRun.snapshotTerm());
                }
            }
        }
        return null;
    }

    /**
     * Whether the rest of a damaged batch holds the entries after the snapshot. They must all have
     * the snapshot's term: one leader wrote them then, so they are right even without the batch's
     * digest and without the term of the entry before them (Log Matching, section 3.5).
     */
    private static boolean continuesSnapshot(final DirectBuffer memory, final int at,
            final int from, final PreviousRunInfo lastRun) {
        final int end = Batch.end(memory, at);
        long index = lastRun.snapshotIndex() + 1;
        int frame = from;
        while (end - frame >= EntryFrame.HEADER_LENGTH
                && EntryFrame.term(memory, frame) == lastRun.snapshotTerm()
                && EntryFrame.check(memory, frame, end, index) > 0) {
            index += EntryFrame.count(memory, frame);
            frame += EntryFrame.frameLengthAt(memory, frame);
        }
        return frame == end && index == Batch.lastIndex(memory, at) + 1;
    }

    /** Whether nothing lies before this place in its segment. */
    boolean isStartOf(final SealedSegment segment) {
        return batch == segment.published(0) && frame == batch + Batch.HEADER_LENGTH;
    }
}
