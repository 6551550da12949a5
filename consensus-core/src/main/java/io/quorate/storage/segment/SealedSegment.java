package io.quorate.storage.segment;

import java.io.IOException;

/** A segment that an earlier run of the process wrote. It is only read. */
public interface SealedSegment extends Segment {
    /** The answer of {@link #published} if there is no further batch. */
    int NONE = -1;

    /**
     * Finds the next published batch. That batch may be damaged: the result only says that a batch
     * was begun there and seems to be published. An unreadable place is never skipped, as the log
     * would then seem to begin after it. Never throws and never reads outside the memory.
     *
     * @param from 0, or the end of the batch before
     * @return the position of the batch, or {@link #NONE}
     */
    int published(int from);

    /**
     * Whether any byte from {@code from} on is not 0, as left by an unpublished or unrecognizable
     * batch.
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
    default void requireReadable(final int from, final int to) throws IOException {
        // plain memory can always be read
    }

    /**
     * Writes a range again as it is, so that the next {@link #force} sends it to the disk. After a
     * failed sync the page cache may have marked it as clean.
     */
    default void rewrite(final int from, final int to) throws IOException {
        // there is no page cache
    }

    /**
     * Durably moves all bytes from {@code from} on to a file beside the segment, for later
     * inspection. If {@code from} is 0, the whole segment is moved and closed.
     *
     * @param from 0, or the end of the last batch to be kept
     */
    void setAside(int from) throws IOException;

    /**
     * Like {@link #setAside(int)}, for a file that may be {@linkplain Segments#reuse reused}: the
     * bytes from {@code to} on are an earlier segment's, and are dropped.
     */
    default void setAside(final int from, final int to) throws IOException {
        setAside(from);
    }

    /**
     * Durably drops the bytes from a position on. Optional, unless files are {@linkplain
     * Segments#reuse reused}: the bytes are zeros otherwise.
     *
     * @param from the end of the last batch
     */
    default void trim(final int from) throws IOException {
        // optional
    }
}
