package io.quorate.storage.segment;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.agrona.MutableDirectBuffer;

/** A segment that an earlier run of the process wrote. It is only read. */
public interface SealedSegment extends Segment {
    /** The answer of {@link #published} if there is no further batch. */
    int NONE = -1;

    /**
     * Returns the position of the next published batch, without checking whether it is intact. It
     * never skips an unreadable place, never throws, and never reads outside the memory.
     *
     * @param from 0, or the end of the batch before
     * @return the position of the batch, or {@link #NONE}
     */
    int published(int from);

    /**
     * Returns whether any byte at or after position {@code from} is not 0, as an unpublished or
     * damaged batch would leave.
     *
     * @param from the end of the last batch that {@link #published} found, or 0
     */
    default boolean hasTraces(final int from) {
        return !Batch.isZero(memory(), from, memory().capacity());
    }

    /**
     * Reads a range of the file without its mapping, to get an exception for an unreadable block.
     * Through the mapping such a block would end the process. Does nothing if the memory is not a
     * mapping.
     */
    void requireReadable(int from, int to) throws IOException;

    /**
     * Writes a range again as it is, so that the next {@link #force} sends it to the disk. After a
     * failed sync the page cache may have marked it as clean.
     */
    void rewrite(int from, int to) throws IOException;

    /**
     * Durably moves all bytes from {@code from} on to a file beside the segment, for later
     * inspection. If {@code from} is 0, the whole segment is moved and closed.
     *
     * @param from 0, or the end of the last batch to be kept
     */
    void setAside(int from) throws IOException;

    /**
     * Like {@link #setAside(int)}, but saves only the bytes before {@code to}. In a
     * {@linkplain Segments#reuse reused} file the rest belongs to an earlier segment, and is
     * dropped.
     */
    default void setAside(final int from, final int to) throws IOException {
        setAside(from);
    }

    /**
     * Durably discards the bytes at and after position {@code from}. Needed only if files are
     * {@linkplain Segments#reuse reused}, as those bytes are zeros otherwise.
     *
     * @param from the end of the last batch
     */
    void trim(int from) throws IOException;

    /**
     * Writes what {@link #published} expects in front of a batch, into new content for {@link
     * #replace}. That must not take more room than it does in a segment.
     *
     * @param from 0, or the end of the batch before
     * @return the position of the batch
     */
    default int putPrefix(final MutableDirectBuffer content, final int from,
            final int batchLength) {
        return from;
    }

    /**
     * Replaces the segment's file, atomically and durably, to get rid of damage that a snapshot
     * covers. This object must not be read afterwards.
     */
    void replace(ByteBuffer content) throws IOException;
}
