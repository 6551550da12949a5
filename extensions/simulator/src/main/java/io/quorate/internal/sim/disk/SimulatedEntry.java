package io.quorate.internal.sim.disk;

import io.quorate.internal.frames.CommandRun;
import io.quorate.internal.frames.UpgradeEntry;
import io.quorate.raft.Configuration;
import io.quorate.wire.EntryFrame;
import org.agrona.DirectBuffer;

/**
 * An entry as it lies in simulated memory, which never changes once it is written.
 *
 * @param nth    which one of its frame, from 0 on
 * @param offset where the frame begins
 * @param length of the frame
 */
public record SimulatedEntry(long index, long term, int crc, int nth, DirectBuffer chunk,
        int offset, int length) {

    /** Returns the first entry of the frame at {@code offset} in {@code chunk}. */
    static SimulatedEntry at(final DirectBuffer chunk, final int offset, final long index) {
        return new SimulatedEntry(index, EntryFrame.term(chunk, offset),
                EntryFrame.crc(chunk, offset), 0,
                chunk, offset, EntryFrame.frameLengthAt(chunk, offset));
    }

    /**
     * Returns a marker that discards all earlier entries; the log then begins after {@code index}.
     */
    static SimulatedEntry reset(final long index, final long term) {
        return new SimulatedEntry(index, term, 0, 0, null, 0, 0);
    }

    /** The next entry in the same frame; null after the last. */
    SimulatedEntry next() {
        return index == lastOfFrame() ? null
                : new SimulatedEntry(index + 1, term, crc, nth + 1, chunk, offset, length);
    }

    /** The index of the last entry in this entry's frame. */
    public long lastOfFrame() {
        return index - nth + EntryFrame.count(chunk, offset) - 1;
    }

    boolean isReset() {
        return chunk == null;
    }

    /** Whether {@code other} has the same index, term and checksum as this entry. */
    public boolean isSame(final SimulatedEntry other) {
        return index == other.index && term == other.term && crc == other.crc;
    }

    /** Returns whether {@code other} is this very entry in memory, not merely an equal one. */
    @SuppressWarnings("ReferenceEquality")       // identity is meant
    boolean isVery(final SimulatedEntry other) {
        return chunk == other.chunk && offset == other.offset;
    }

    /**
     * Whether the bytes of {@code other} directly follow this entry's, so that one read covers
     * both.
     */
    @SuppressWarnings("ReferenceEquality")       // identity is meant
    boolean isFollowedBy(final SimulatedEntry other) {
        return chunk == other.chunk && offset + length == other.offset;
    }

    public int type() {
        return EntryFrame.type(chunk, offset);
    }

    /** The wire version whose formats begin with this entry; 0 if it is no upgrade. */
    public int upgradeVersion() {
        return UpgradeEntry.version(type(), chunk, offset + EntryFrame.HEADER_LENGTH,
                EntryFrame.payloadLength(chunk, offset));
    }

    /** The members that a configuration entry names. */
    public Configuration configuration() {
        return Configuration.decode(chunk, offset + EntryFrame.HEADER_LENGTH,
                EntryFrame.payloadLength(chunk, offset));
    }

    /** Where the command begins, in an entry without a session. */
    public int commandOffset() {
        int at = offset + EntryFrame.HEADER_LENGTH;
        if (EntryFrame.count(chunk, offset) == 1) {
            return at;
        }
        for (int i = 0; i < nth; i++) {
            at = CommandRun.next(chunk, at);
        }
        return CommandRun.commandOffset(at);
    }
}
