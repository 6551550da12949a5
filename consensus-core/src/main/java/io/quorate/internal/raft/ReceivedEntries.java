package io.quorate.internal.raft;

import io.quorate.internal.frames.EntryType;
import io.quorate.wire.EntryFrame;
import org.agrona.DirectBuffer;

/**
 * The entries of a received message. They are checked as a whole before any is used: each frame
 * complete and intact, indexes without a gap, terms neither falling nor above the leader's.
 */
final class ReceivedEntries {
    private DirectBuffer buffer;
    private int offset;
    private int length;
    private long firstIndex;
    private long firstTerm;
    private long lastIndex;
    private long lastTerm;
    private boolean hasRaftEntry;

    /**
     * Checks the received entries, and returns whether they are valid. If not, none may be used.
     */
    boolean check(final DirectBuffer frames, final int from, final int bytes, final long prevIndex,
            final long prevTerm, final long leaderTerm) {
        buffer = frames;
        offset = from;
        length = bytes;
        firstIndex = prevIndex + 1;
        lastIndex = prevIndex;
        lastTerm = prevTerm;
        firstTerm = bytes == 0 ? prevTerm : -1;
        hasRaftEntry = false;
        final int limit = from + bytes;
        int at = from;
        while (at < limit) {
            final int frameLength = EntryFrame.check(frames, at, limit, lastIndex + 1);
            if (frameLength < 0 || !continues(at, leaderTerm)) {
                return false;
            }
            at += frameLength;
        }
        return true;
    }

    private boolean continues(final int at, final long leaderTerm) {
        final long term = EntryFrame.term(buffer, at);
        if (term < lastTerm || term > leaderTerm) {
            return false;
        }
        lastIndex += EntryFrame.count(buffer, at);
        lastTerm = term;
        firstTerm = firstTerm < 0 ? term : firstTerm;
        final int type = EntryFrame.type(buffer, at);
        hasRaftEntry |= type == EntryType.CONFIGURATION || type == EntryType.NO_OP;
        return true;
    }

    /** Removes the first frame. */
    void skipFirst() {
        final int frameLength = EntryFrame.frameLengthAt(buffer, offset);
        firstIndex += EntryFrame.count(buffer, offset);
        offset += frameLength;
        length -= frameLength;
        firstTerm = isEmpty() ? lastTerm : EntryFrame.term(buffer, offset);
    }

    boolean isEmpty() {
        return length == 0;
    }

    DirectBuffer buffer() {
        return buffer;
    }

    int offset() {
        return offset;
    }

    int length() {
        return length;
    }

    /** The index of the first entry left; there must be one. */
    long firstIndex() {
        return firstIndex;
    }

    /** The term of the first entry left. */
    long firstTerm() {
        return firstTerm;
    }

    long lastIndex() {
        return lastIndex;
    }

    boolean isOfOneTerm() {
        return firstTerm == lastTerm;
    }

    /** Whether there is an entry that Raft itself reads: a configuration or a no-op. */
    boolean hasRaftEntry() {
        return hasRaftEntry;
    }
}
