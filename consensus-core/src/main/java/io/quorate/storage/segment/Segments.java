package io.quorate.storage.segment;

import io.quorate.port.Durability;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Creates and finds the segments of one log. The log's directory exists and is locked for this
 * process before the first call to {@link #sealed} or {@link #create}.
 */
public interface Segments extends AutoCloseable {
    /** Opens the segments of one kind of storage. */
    @FunctionalInterface
    interface Opener {
        /**
         * Returns the segments in a directory. Does not touch the disk yet.
         *
         * @param directory holds nothing but segments; it may not exist yet
         * @param segmentBytes length of a new segment, in bytes
         * @param durability what new segments and their content must survive
         */
        Segments open(Path directory, int segmentBytes, Durability durability);
    }

    /**
     * Opens all existing segments for reading, in rising order of their numbers. Changes nothing on
     * disk. Leaves out files that {@link #create} never completed.
     */
    List<SealedSegment> sealed() throws IOException;

    /** The path of the segment of that number, whether it exists or not; for messages. */
    default Path fileOf(final int number) {
        return Path.of("segment " + number);
    }

    /**
     * Creates a segment with all its blocks allocated and full of zeros. With {@link
     * Durability#FSYNC} it is synced, and so is its directory entry. A half-made segment of that
     * number from an earlier run is replaced. This may take long; a background thread calls it, one
     * call at a time.
     */
    OpenSegment create(int number) throws IOException;

    /**
     * Creates a segment like {@link #create}, with room for a batch that is longer than
     * {@link #maxBatchLength}: a leader with a higher {@code max-command} has sent it.
     */
    default OpenSegment createFor(final int number, final int batchLength) throws IOException {
        throw new IOException("the leader has sent " + batchLength + " bytes at once, but a segment"
                + " holds at most " + maxBatchLength() + "; restart this member with a larger value"
                + " for segment");
    }

    /** Whether {@link #reuse} may return used files. The log is then written in format 2. */
    default boolean reusesFiles() {
        return false;
    }

    /**
     * Creates a segment like {@link #create}, but may reuse a deleted segment's file without
     * zeroing it. Old bytes must then never look like a batch. So the first batch's length must
     * durably be 0 before the file becomes a segment, and {@link OpenSegment#publish} must zero the
     * next batch's length first.
     */
    default OpenSegment reuse(final int number) throws IOException {
        return create(number);
    }

    /** The longest batch that fits into a segment of {@link #create}, in bytes. */
    int maxBatchLength();

    /**
     * Deletes files that are kept for reuse. The segments stay. Called after the background threads
     * have ended.
     */
    @Override
    void close() throws IOException;
}
