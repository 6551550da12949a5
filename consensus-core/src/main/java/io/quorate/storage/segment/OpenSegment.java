package io.quorate.storage.segment;

import org.agrona.concurrent.UnsafeBuffer;

/**
 * A segment that this run created and writes batches to. All its blocks are allocated from the
 * start, and it is full of zeros unless it is {@linkplain Segments#reuse reused}. Only the log's
 * thread calls these methods.
 */
public interface OpenSegment extends Segment {
    /**
     * The longest batch that could be begun now, in bytes. If it is too small for any batch, or
     * negative, the segment is full.
     */
    int room();

    /**
     * Begins a batch.
     *
     * @param bytes the length that the batch needs at least, with its header; at most {@link #room}
     * @return the position of the batch, a multiple of 8
     * @throws java.io.UncheckedIOException if the disk has no room for it
     */
    int begin(int bytes);

    /**
     * Returns the memory of the batch last begun; its capacity is the batch's greatest length.
     * Write to it in any order until {@link #publish}. It may hold old bytes. {@link #memory} may
     * not show the batch before it is published.
     */
    UnsafeBuffer batch();

    /**
     * Publishes the batch last begun, as a whole: once this returns, the batch survives the end of
     * the process. With {@code fsync} that may take until the next {@link #force}. If the process
     * ends before, {@link SealedSegment#published} finds no trace of it. Stores the batch's length
     * in its {@link Batch} header.
     *
     * @param length the length of the batch with its header, in bytes; a multiple of 8
     */
    void publish(int length);

    /**
     * Returns memory that shows a published batch, at the same positions as {@link #memory}. That
     * is other memory only while the batch waits for {@link #force} to write it. Such memory is
     * valid until the next {@link #begin} of any segment.
     *
     * @param position any position within the batch
     */
    default UnsafeBuffer memoryAt(final int position) {
        return memory();
    }

    /** Whether so many batches wait for {@link #force} that the log should add none. */
    default boolean isBacklogged() {
        return false;
    }

    /**
     * Whether batches are stored directly to {@link #memory}; false if they are written to the
     * file.
     */
    default boolean isStoredTo() {
        return true;
    }
}
