package io.quorate.port;

import org.agrona.DirectBuffer;

/**
 * The replicated log of one node, in {@link io.quorate.wire.EntryFrame}s.
 *
 * <p>Indexes begin at 1 and have no gaps. One thread owns the log and makes all calls; only {@link
 * #durableIndex} may be read from others. Appending never waits for the disk: entries become
 * durable in the background, and {@link #durableIndex} rises. After an I/O error the log is
 * unusable: the call that learns of the error and every later one throw {@link StorageException},
 * and the node stops.
 */
public interface LogStorage extends AutoCloseable {
    /**
     * The lowest index that the log holds: 1 for a new log, {@code lastIndex() + 1} for an empty
     * one.
     */
    long firstIndex();

    /** The term of the entry before {@link #firstIndex}; 0 if there never was one. */
    long termBeforeFirst();

    /** The highest index appended; {@code firstIndex() - 1} if the log is empty. */
    long lastIndex();

    /**
     * Returns the highest index that is durable at the configured durability level. It never
     * exceeds what {@link #endBatch} has published. It falls at once if {@link #truncateFrom}
     * removes durable entries.
     */
    long durableIndex();

    /**
     * Sets the action that wakes the thread using this log. Another thread runs it whenever
     * {@link #durableIndex} has risen in the background, or has begun to throw. The action must not
     * block.
     *
     * @return false if this log does not always run it; its owner must then poll while entries
     *         are not durable
     */
    boolean wakeBy(Runnable waker);

    /** The longest payload that {@link #append} takes, in bytes. */
    int maxPayloadLength();

    /** Whether that many bytes of frames can be appended without waiting. */
    boolean hasRoom(int frameBytes);

    /**
     * Appends one entry.
     *
     * @return its index, {@code lastIndex() + 1}
     */
    default long append(final long term, final int type, final DirectBuffer payload,
            final int offset, final int length) {
        return append(term, type, 1, payload, offset, length);
    }

    /**
     * Appends {@code count} entries as one frame, which is kept or lost as a whole.
     *
     * @return the index of the last entry
     */
    long append(long term, int type, int count, DirectBuffer payload, int offset, int length);

    /**
     * Appends frames from the leader unchanged. The caller has checked them, and that their indexes
     * continue the log. {@link #maxPayloadLength} does not apply to them.
     *
     * @param lastIndex the index of the last entry in the frames
     */
    void appendRun(DirectBuffer frames, int offset, int length, long lastIndex);

    /**
     * Publishes what was appended since the last call, as one batch. The node calls it at the end
     * of a duty cycle. Only published entries can become durable. Does nothing if nothing was
     * appended.
     */
    void endBatch();

    /**
     * Asks that the entries up to {@code index} become durable only when a power failure cannot
     * take them back, even with {@link Durability#PAGE_CACHE}. Raft asks this for changes of
     * members and upgrades. Call it before the {@link #endBatch} that publishes that entry; it does
     * nothing for an entry that is already durable.
     */
    void requireSync(long index);

    /**
     * Points {@code view} at consecutive frames in the log, without copying. It starts with the
     * frame that holds {@code fromIndex}, which is always included. It ends at {@code toIndex}, at
     * {@code maxBytes}, or where the log's memory is not contiguous, always with a whole frame. The
     * view is valid until the next {@link #truncateFrom} or {@link #purgeTo}; if {@code fromIndex}
     * is not durable yet, only until the next append.
     *
     * @param fromIndex from {@link #firstIndex} to {@link #lastIndex}
     * @return the index of the last entry in the view
     */
    long read(long fromIndex, long toIndex, int maxBytes, DirectBuffer view);

    /**
     * Removes the entry at {@code index}, which must be the first of a frame, and all after it. The
     * entries may return after a restart until another one is durable in their place.
     */
    void truncateFrom(long index);

    /**
     * Allows the log to remove entries up to {@code index}. It removes whole segments and keeps the
     * rest.
     *
     * @param index at most {@link #durableIndex}
     */
    void purgeTo(long index);

    /**
     * Discards all entries, so that the log continues after a durable snapshot with this last
     * {@code index} and {@code term}. Everything up to {@code index} counts as durable at once.
     * After a crash, the log is either reset or holds a prefix of the old entries.
     *
     * @param index at least 1
     */
    void resetTo(long index, long term);

    /** Whether {@link #resetTo} would return without waiting. If not, ask again a moment later. */
    boolean isReadyToReset();

    /**
     * Tells the log that entries up to {@code index} are committed. The log may record that, to
     * notice at the next start if its end was lost. It is nearly free and may be called in each
     * duty cycle.
     */
    void noteCommitted(long index);

    /** Publishes what was appended, makes it durable and closes the files. Idempotent. */
    @Override
    void close();
}
