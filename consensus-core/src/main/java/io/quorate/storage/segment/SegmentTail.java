package io.quorate.storage.segment;

import io.quorate.wire.EntryFrame;
import org.agrona.DirectBuffer;

/**
 * What follows the last good batch of a segment.
 *
 * @param endsLog whether a batch was published there, so that no later one can continue the log
 * @param end the end of the bytes that are worth keeping for people; their start if there are none
 */
record SegmentTail(boolean endsLog, int end) {

    /**
     * Returns a tail that ends the log and reaches to the segment's end, as any byte may be needed.
     */
    static SegmentTail whole(final SealedSegment segment) {
        return new SegmentTail(true, segment.memory().capacity());
    }

    /**
     * Returns the tail from {@code from} on, for a file that was filled with zeros when it was
     * created.
     */
    static SegmentTail inZeros(final SealedSegment segment, final int from) {
        final DirectBuffer memory = segment.memory();
        if (segment.published(from) != SealedSegment.NONE) {
            return whole(segment);
        }
        if (!segment.hasTraces(from)) {
            return new SegmentTail(false, from);
        }
        int at = from;
        while (at < memory.capacity() && !Batch.claims(memory, at)) {
            at += EntryFrame.ALIGNMENT;
        }
        return new SegmentTail(at < memory.capacity(), memory.capacity());
    }

    /**
     * The tail from a position on, in a file that may have been another segment before. It ends
     * with the last batch whose header is this segment's; the rest may be old bytes.
     */
    static SegmentTail inUsedFile(final SealedSegment segment, final int from,
            final long identity) {
        final DirectBuffer memory = segment.memory();
        int end = from;
        for (int at = from; at < memory.capacity(); at += EntryFrame.ALIGNMENT) {
            if (Batch.claims(memory, at) && Batch.isOf(memory, at, segment.number(), identity)) {
                end = Math.max(end, Batch.end(memory, at));
            }
        }
        return new SegmentTail(end > from || segment.published(from) != SealedSegment.NONE, end);
    }
}
