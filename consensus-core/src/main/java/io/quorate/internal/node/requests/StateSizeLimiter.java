package io.quorate.internal.node.requests;

import io.quorate.internal.frames.CommandRun;
import io.quorate.internal.frames.EntryType;
import io.quorate.internal.frames.SessionEntry;
import io.quorate.internal.node.config.Units;
import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.raft.Raft;
import io.quorate.internal.raft.StateSizeLimits;
import io.quorate.node.Outcome;
import io.quorate.port.GrowingStateMachine;
import io.quorate.port.LogStorage;
import io.quorate.wire.EntryFrame;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Refuses commands that would take a {@link GrowingStateMachine} beyond the lowest
 * {@code max-state} of all voters. Only a leader decides, so replicas stay equal.
 *
 * <p>What is in the log and not yet applied counts too. It is kept in two sums instead of one for
 * each entry: the older sum ends when the last of its entries is applied, and the newer one takes
 * its place. So the total is too high for a round trip at most, and never too low.
 */
public final class StateSizeLimiter {
    private static final int RUN_BYTES = 64 << 10;

    private final GrowingStateMachine machine;           // null if the state machine is none
    private final Raft raft;
    private final StateSizeLimits limits;
    private final LogStorage log;
    private final UnsafeBuffer frames = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer refusal = new UnsafeBuffer(0, 0);
    private long appliedIndex;
    private boolean isRestoring = true;                  // so the state is not whole
    private long term;                                   // in which the sums were begun
    private long olderBytes;
    private long olderIndex;                             // the last entry of the older sum
    private long newerBytes;

    StateSizeLimiter(final NodeDescription node, final Raft raft) {
        this.raft = raft;
        machine = node.stateMachine.ability(GrowingStateMachine.class);
        log = raft.storedDamage().checkedLog();
        limits = raft.stateLimits();
        if (machine != null) {
            limits.own(node.maxStateBytes);
        }
    }

    /** Returns the state machine if it reports its size; otherwise null. */
    public GrowingStateMachine machine() {
        return machine;
    }

    /**
     * Records the applied index, and whether a snapshot is being restored. Call it in each cycle.
     */
    public void onApplied(final long applied, final boolean restoring) {
        appliedIndex = applied;
        isRestoring = restoring;
        if (applied >= olderIndex) {
            olderIndex = raft.lastIndex();
            olderBytes = applied >= olderIndex ? 0 : newerBytes;
            newerBytes = 0;
        }
    }

    long appliedIndex() {
        return appliedIndex;
    }

    /** How many bytes new commands may still add to the state; 0 while its size is unknown. */
    long freeBytes() {
        if (machine == null || isRestoring) {
            return 0;
        }
        if (term != raft.term()) {
            countUnapplied();
        }
        return Math.max(0, limits.lowest() - machine.usedBytes() - olderBytes - newerBytes);
    }

    /**
     * Checks whether the state has room for a command that adds up to {@code added} bytes.
     *
     * @return {@link Outcome#ACCEPTED}; {@link Outcome#TOO_LARGE}, see {@link #refusal}; or
     *         {@link Outcome#BACK_PRESSURED} while the size of the state is unknown
     */
    Outcome check(final long added, final DirectBuffer command, final int offset,
            final int length) {
        if (added == 0 || added <= freeBytes()) {
            return Outcome.ACCEPTED;
        }
        if (isRestoring) {
            return Outcome.BACK_PRESSURED;
        }
        final long growth = added - machine.replacedBytes(command, offset, length);
        return growth <= freeBytes() ? Outcome.ACCEPTED : refuse(growth);
    }

    /** Counts what appended commands may add to the state. */
    void onAppended(final long added) {
        newerBytes += added;
    }

    /** Why the newest command was refused, in UTF-8. */
    DirectBuffer refusal() {
        return refusal;
    }

    private Outcome refuse(final long growth) {
        refusal.wrap(("the state is full: the command adds " + growth + " bytes to the current "
                + (machine.usedBytes() + olderBytes + newerBytes) + ", and member "
                + limits.lowestMember() + " has a limit of " + Units.size(limits.lowest())
                + "; delete data, or raise max-state on that member")
                .getBytes(StandardCharsets.UTF_8));
        return Outcome.TOO_LARGE;
    }

    /** Sums the bytes that unapplied entries will add to the state, when a term begins. */
    private void countUnapplied() {
        term = raft.term();
        olderIndex = raft.lastIndex();
        olderBytes = 0;
        newerBytes = 0;
        long index = appliedIndex;
        while (index < olderIndex) {
            index = log.read(index + 1, olderIndex, RUN_BYTES, frames);
            for (int at = 0; at < frames.capacity(); at += EntryFrame.frameLengthAt(frames, at)) {
                olderBytes += addedByFrame(at);
            }
        }
    }

    private long addedByFrame(final int at) {
        final int type = EntryFrame.type(frames, at);
        if (type != EntryType.COMMAND && type != EntryType.SESSION_COMMAND) {
            return 0;
        }
        final int head = type == EntryType.COMMAND ? 0 : SessionEntry.HEAD_LENGTH;
        int place = at + EntryFrame.HEADER_LENGTH + head;
        if (EntryFrame.count(frames, at) == 1) {
            return machine.addedBytes(frames, place, EntryFrame.payloadLength(frames, at) - head);
        }
        long bytes = 0;
        for (int left = EntryFrame.count(frames, at); left > 0; left--) {
            bytes += machine.addedBytes(frames, CommandRun.commandOffset(place),
                    CommandRun.commandLength(frames, place));
            place = CommandRun.next(frames, place);
        }
        return bytes;
    }
}
