package io.quorate.storage.segment;

import io.quorate.port.StorageInspection.Loss;
import io.quorate.wire.EntryFrame;
import java.io.IOException;
import org.agrona.DirectBuffer;

/**
 * What follows the last good batch of a segment.
 *
 * @param start the end of that batch; 0 if there is none
 * @param endsLog whether a batch was published there, so that no later one can continue the log
 * @param end the end of the bytes that are worth keeping for people; their start if there are none
 */
record SegmentTail(SealedSegment segment, int start, boolean endsLog, int end) {
    private static final int TRIM_BYTES = 4 << 10;      // smaller remainders stay

    /**
     * Returns the tail from {@code from} on, for a file that was filled with zeros when it was
     * created.
     */
    static SegmentTail inZeros(final SealedSegment segment, final int from) {
        final DirectBuffer memory = segment.memory();
        if (segment.published(from) != SealedSegment.NONE) {
            return new SegmentTail(segment, from, true, memory.capacity());
        }
        if (!segment.hasTraces(from)) {
            return new SegmentTail(segment, from, false, from);
        }
        int at = from;
        while (at < memory.capacity() && !Batch.claims(memory, at)) {
            at += EntryFrame.ALIGNMENT;
        }
        return new SegmentTail(segment, from, at < memory.capacity(), memory.capacity());
    }

    /**
     * Finds what was written behind offset {@code from} in a file that an older segment used
     * before. Only batches of this segment count; the other bytes are left over from the older one.
     *
     * @param identity the storage's identity, which marks its batches
     */
    static SegmentTail inUsedFile(final SealedSegment segment, final int from,
            final long identity) {
        final DirectBuffer memory = segment.memory();
        int end = from;
        for (int at = nextHeader(segment, from, identity); at != SealedSegment.NONE;
                at = nextHeader(segment, at + Batch.HEADER_LENGTH, identity)) {
            end = Math.max(end, Batch.end(memory, at));
        }
        if (end > from || segment.published(from) != SealedSegment.NONE) {
            return new SegmentTail(segment, from, true, end);
        }
        return new SegmentTail(segment, from, false,
                Batch.endOfUnpublished(memory, from, segment.number(), identity));
    }

    private static int nextHeader(final SealedSegment segment, final int from,
            final long identity) {
        return Batch.nextHeader(segment.memory(), from, segment.number(), identity);
    }

    /**
     * Describes what {@link #remove} drops.
     *
     * @param keptIndex the last entry of the log that is left
     */
    Loss loss(final long identity, final long keptIndex) {
        long first = Long.MAX_VALUE;
        long last = 0;
        for (int at = nextHeader(segment, start, identity); at != SealedSegment.NONE;
                at = nextHeader(segment, at + Batch.HEADER_LENGTH, identity)) {
            first = Math.min(first, Batch.firstIndex(segment.memory(), at));
            last = Math.max(last, Batch.lastIndex(segment.memory(), at));
        }
        first = start > 0 || last == 0 ? Math.min(first, keptIndex + 1) : first;
        return new Loss(segment.file(), first, last, problem() + ", so the rest of the file is "
                + (end > start ? "set aside" : "dropped") + ", including "
                + (last < first ? "any entries from " + first + " on"
                        : (last == first ? "entry " : "entries " + first + " to ") + last
                                + " and any later ones"));
    }

    /** Says where the log breaks off, as the start of a sentence. */
    String problem() {
        return segment.file() + " does not continue the log at byte " + start;
    }

    /** Returns this tail extended to entry {@code index}, if that lies behind a lost header. */
    SegmentTail withEntry(final long index) {
        final int at = start + Batch.HEADER_LENGTH;
        final int length =
                EntryFrame.check(segment.memory(), at, segment.memory().capacity(), index);
        return length < 0 || end > start ? this
                : new SegmentTail(segment, start, endsLog, at + length);
    }

    /** Returns this tail extended to the end of its segment. */
    SegmentTail whole() {
        return new SegmentTail(segment, start, endsLog, segment.memory().capacity());
    }

    /** Sets the tail aside or drops it. Deletes a segment that holds nothing. */
    void remove() throws IOException {
        if (end > start) {
            segment.setAside(start, end);
        } else if (start == 0) {
            segment.delete();
        } else if (endsLog || segment.memory().capacity() - start > TRIM_BYTES) {
            segment.trim(start);
        }
    }
}
