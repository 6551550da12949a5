package io.quorate.internal.raft;

import io.quorate.port.LogStorage;
import io.quorate.wire.EntryFrame;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Looks for a damaged frame in a member's own log, and reports it to {@link StoredDamage}. */
final class FrameScan {
    private final LogStorage log;
    private final StoredDamage damage;
    private final UnsafeBuffer frame = new UnsafeBuffer(0, 0);

    FrameScan(final RaftState state) {
        log = state.log.storage;
        damage = state.damage;
    }

    /**
     * Returns whether the log has damage among the entries that were read into {@code frames}.
     * They may begin within a frame, so a mismatch is confirmed frame by frame.
     */
    boolean findsDamage(final DirectBuffer frames, final long fromIndex, final long lastIndex) {
        long index = fromIndex;
        int at = 0;
        while (at < frames.capacity()) {
            final int length = EntryFrame.check(frames, at, frames.capacity(), index);
            if (length < 0) {
                break;
            }
            index += EntryFrame.count(frames, at);
            at += length;
        }
        return (at < frames.capacity() || index <= lastIndex) && findsDamage(fromIndex, lastIndex);
    }

    /** Returns whether one of the frames that hold these entries is damaged. */
    boolean findsDamage(final long fromIndex, final long toIndex) {
        long index = fromIndex;
        while (index <= toIndex) {
            final long last = readFrame(index);
            if (last < 0 || !isSound(last)) {
                damage.onDamagedEntries(index, Math.max(index, last));
                return true;
            }
            index = last + 1;
        }
        return false;
    }

    /** Returns the last entry of the frame; -1 if its length leads out of the log's memory. */
    private long readFrame(final long index) {
        try {
            return log.read(index, index, Integer.MAX_VALUE, frame);
        } catch (final IllegalArgumentException | IndexOutOfBoundsException e) {
            return -1;
        }
    }

    private boolean isSound(final long lastIndex) {
        return frame.capacity() >= EntryFrame.HEADER_LENGTH && EntryFrame.check(frame, 0,
                frame.capacity(), lastIndex - EntryFrame.count(frame, 0) + 1) >= 0;
    }
}
