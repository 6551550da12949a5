package io.quorate.internal.disk;

import io.quorate.wire.EntryFrame;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A piece of log memory and an index of the entries in it. The index gives the position of each
 * entry's frame. Within a <em>run</em> the frames follow each other without a gap.
 * <pre>
 *  entries     base         base+1        base+2                 base+3
 *  positions   |            |             |                      |
 *  memory      [  frame    ][  frame     ][  frame   ]  header   [  frame   ]
 *              '------------- a run -----------------'           '-- a run --
 * </pre>
 * Entries of one frame have the same position. The index costs four bytes an entry, outside the
 * heap, and makes it unnecessary to walk over frames. Owned by the log's thread.
 */
public class LogChunk {
    private final UnsafeBuffer memory;
    private final OffHeapIntList positions;
    private final OffHeapIntList runs;                 // ordinal of each run's first entry
    private long base;
    private int lastRun;                     // where the last search ended; most reads go on there

    /**
     * Creates an index without entries over that memory, with room for the expected numbers of
     * entries and runs. It grows if there are more.
     */
    public LogChunk(final UnsafeBuffer memory, final int expectedEntries, final int expectedRuns) {
        this.memory = memory;
        this.runs = new OffHeapIntList(expectedRuns);
        this.positions = new OffHeapIntList(expectedEntries);
    }

    /**
     * Returns the length of the frame for a payload, in bytes.
     *
     * @param maxPayloadLength the longest payload that the log accepts
     * @throws IllegalArgumentException naming both lengths if the payload is too long
     */
    public static int checkedFrameLength(final int payloadLength, final int maxPayloadLength) {
        if (payloadLength > maxPayloadLength) {
            throw new IllegalArgumentException("a payload of " + payloadLength
                    + " bytes is longer than this log accepts: at most " + maxPayloadLength);
        }
        return EntryFrame.frameLength(payloadLength);
    }

    /** Removes all entries. The next entry to be added has the index {@code index}. */
    public final void reset(final long index) {
        base = index;
        positions.truncateTo(0);
        runs.truncateTo(0);
        lastRun = 0;
    }

    /** The memory in which the frames lie; positions are offsets into it. */
    public final UnsafeBuffer memory() {
        return memory;
    }

    /** The memory that shows the run at that position now. */
    protected UnsafeBuffer memoryAt(final int position) {
        return memory;
    }

    /** The index of the first entry; without entries, that of the next one to be added. */
    public final long base() {
        return base;
    }

    /** The index of the last entry; {@code base() - 1} if there are none. */
    public final long last() {
        return base + positions.size() - 1;
    }

    /** The number of entries. */
    public final int count() {
        return positions.size();
    }

    /** Returns the number of runs, which are sequences of frames without a gap. */
    public final int runCount() {
        return runs.size();
    }

    /** Starts a new run: the next frame does not directly follow the one before. */
    public final void beginRun() {
        final int count = positions.size();
        if (runs.size() == 0 || runs.get(runs.size() - 1) < count) {
            runs.add(count);
        }
    }

    /** Adds {@code count} entries after {@link #last}. They share one frame at {@code position}. */
    public final void add(final int position, final int count) {
        if (runs.size() == 0) {
            runs.add(0);
        }
        positions.add(position, count);
    }

    /**
     * Removes the entry at {@code index} and all after it.
     *
     * @param index at least {@link #base}; the first entry of a frame
     */
    public final void truncateFrom(final long index) {
        if (index > last()) {
            return;
        }
        positions.truncateTo((int) (index - base));
        while (runs.size() > 0 && runs.get(runs.size() - 1) >= positions.size()) {
            runs.truncateTo(runs.size() - 1);
        }
        lastRun = 0;
    }

    /** The term of an entry that this chunk holds. */
    public final long termAt(final long index) {
        final int position = positions.get((int) (index - base));
        return EntryFrame.term(memoryAt(position), position);
    }

    /** Returns the position just after the frame of an entry that this chunk holds. */
    public final int endOf(final long index) {
        final int ordinal = (int) (index - base);
        return endOf(memoryAt(positions.get(ordinal)), ordinal);
    }

    private int endOf(final DirectBuffer run, final int ordinal) {
        final int position = positions.get(ordinal);
        return position + EntryFrame.frameLengthAt(run, position);
    }

    /**
     * Implements {@link io.quorate.port.LogStorage#read} for a {@code fromIndex} that this chunk
     * holds.
     */
    public final long read(final long fromIndex, final long toIndex, final int maxBytes,
            final DirectBuffer view) {
        final int first = (int) (fromIndex - base);
        final int start = positions.get(first);
        int last = lastOfFrame((int) Math.min(toIndex - base, endOfRun(first)));
        final DirectBuffer run = memoryAt(start);
        int end = endOf(run, last);
        if (end - start > maxBytes) {
            last = lastWithin(run, first, start + maxBytes);
            end = endOf(run, last);
        }
        view.wrap(run, start, end - start);
        return base + last;
    }

    private int endOfRun(final int ordinal) {
        if (lastRun >= runs.size() || runs.get(lastRun) > ordinal) {
            lastRun = 0;
        }
        if (lastRun + 1 < runs.size() && runs.get(lastRun + 1) <= ordinal) {
            lastRun++;                       // most reads go on with the next run
            if (lastRun + 1 < runs.size() && runs.get(lastRun + 1) <= ordinal) {
                lastRun = runs.floor(lastRun, ordinal);
            }
        }
        return lastRun + 1 < runs.size() ? runs.get(lastRun + 1) - 1 : positions.size() - 1;
    }

    private int lastOfFrame(final int ordinal) {
        final int position = positions.get(ordinal);
        int last = ordinal;                  // mostly the last entry of its frame already
        while (last + 1 < positions.size() && positions.get(last + 1) == position) {
            last++;
        }
        return last;
    }

    /**
     * Finds the last entry whose frame ends by position {@code limit}. The first frame always
     * counts, however long it is.
     */
    private int lastWithin(final DirectBuffer run, final int first, final int limit) {
        final int low = positions.floor(first, limit);
        final int before = low - EntryFrame.count(run, positions.get(low));
        return before < first ? low : before;            // at least one frame, whatever its length
    }

    /** Frees the index. The memory of the frames belongs to the caller. */
    public void free() {
        positions.free();
        runs.free();
    }
}
