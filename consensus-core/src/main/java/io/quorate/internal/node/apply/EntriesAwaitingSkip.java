package io.quorate.internal.node.apply;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.internal.frames.EntryType;
import io.quorate.internal.node.config.HeldEntry;
import io.quorate.internal.node.time.TimeAndTimerDispatcher;
import io.quorate.internal.raft.FormatUpgrade;
import io.quorate.internal.sessions.SessionTable;
import io.quorate.port.LogStorage;
import io.quorate.wire.EntryFrame;
import java.util.Arrays;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongHashSet;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Entries that this member must not execute until the cluster has agreed to skip them. That
 * decision is a later entry of the log, so a held entry waits until its decision is committed. It
 * has the index of the held entry, and one more byte if the timers that expire with that entry are
 * skipped too.
 * <pre>
 *   applied ──► │ held entry │ ... │ SKIP, names it │ ... commitIndex
 * </pre>
 * An entry that is held with its timers waits for a decision that includes them. So if a first
 * decision has left out a timer that fails, the members can pause again and agree on a second one.
 *
 * <p>Skipped entries are remembered with the sessions, and so in snapshots. A member that has
 * executed an entry or timers which the others skip notices that, and stops.
 */
public final class EntriesAwaitingSkip {
    /** The ninth byte of a decision that adds the timers to an earlier one; otherwise it is 0. */
    public static final byte SECOND_DECISION = 1;

    private static final int RUN_BYTES = 64 << 10;
    private static final int SPARES_LOCKS_VERSION = 6;   // older builds drop their timers too

    private final LogStorage log;
    private final SessionTable table;
    private final FormatUpgrade upgrade;
    private final long[] held;
    private final LongHashSet heldWithTimers = new LongHashSet();
    private final LongHashSet decided = new LongHashSet();
    private final LongHashSet decidedWithTimers = new LongHashSet();
    private final UnsafeBuffer run = new UnsafeBuffer(0, 0);
    private long seenIndex;                              // decisions up to this entry are known
    private long skippedIndex;                           // the entry that was skipped last

    EntriesAwaitingSkip(final LogStorage log, final SessionTable table,
            final FormatUpgrade upgrade, final List<Long> items) {
        this.log = log;
        this.table = table;
        this.upgrade = upgrade;
        final List<HeldEntry> entries = items.stream().map(HeldEntry::unpack).toList();
        held = entries.stream().mapToLong(HeldEntry::index).sorted().toArray();
        entries.stream().filter(HeldEntry::withTimers)
                .forEach(entry -> heldWithTimers.add(entry.index()));
    }

    /**
     * Reads the decisions up to {@code commitIndex}, and returns the last index that may be applied
     * before an entry that still waits for one. Returns {@link Long#MAX_VALUE} if no entry waits.
     */
    long limit(final long appliedIndex, final long commitIndex) {
        for (final long index : held) {
            if (index > appliedIndex && index <= commitIndex) {
                readDecisions(index, commitIndex);
                if (!isDecided(index, isHeldWithTimers(index))) {
                    return index - 1;
                }
            }
        }
        return Long.MAX_VALUE;
    }

    private void readDecisions(final long afterIndex, final long commitIndex) {
        // While a leader's snapshot is restored, the log begins after the applied entry.
        seenIndex = Math.max(seenIndex, Math.max(afterIndex, log.firstIndex() - 1));
        while (seenIndex < commitIndex) {
            final long last = log.read(seenIndex + 1, commitIndex, RUN_BYTES, run);
            for (int at = 0; at < run.capacity(); at += EntryFrame.frameLengthAt(run, at)) {
                if (EntryFrame.type(run, at) == EntryType.SKIP) {
                    final long skipped = skipped(run, at + EntryFrame.HEADER_LENGTH);
                    decided.add(skipped);
                    if (includesTimers(EntryFrame.payloadLength(run, at))) {
                        decidedWithTimers.add(skipped);
                    }
                }
            }
            seenIndex = last;
        }
    }

    private static long skipped(final DirectBuffer decision, final int at) {
        return decision.getLong(at, LITTLE_ENDIAN);
    }

    private static boolean includesTimers(final int decisionLength) {
        return decisionLength > Long.BYTES;
    }

    boolean isEmpty() {
        return held.length == 0;
    }

    public boolean isHeld(final long index) {
        return held.length > 0 && Arrays.binarySearch(held, index) >= 0;
    }

    public boolean isHeldWithTimers(final long index) {
        return heldWithTimers.contains(index);
    }

    /** Whether the decisions that {@link #limit} has read skip all that is asked for. */
    public boolean isDecided(final long index, final boolean withTimers) {
        return (withTimers ? decidedWithTimers : decided).contains(index);
    }

    /** Whether the decisions that {@link #limit} has read skip the entry, but not its timers. */
    public boolean isDecidedWithoutTimers(final long index) {
        return decided.contains(index) && !decidedWithTimers.contains(index);
    }

    /**
     * Skips an entry that is being applied if it is held, even one that would not reach the state
     * machine. Drops the timers due at it too if a decision includes them.
     */
    boolean skipIfHeld(final long index, final TimeAndTimerDispatcher time) {
        if (!isHeld(index) || index == skippedIndex) {
            return false;
        }
        skippedIndex = index;
        table.skipped(index);
        if (decidedWithTimers.contains(index)) {
            table.dropTimers(index);
            time.skipTimers(index, upgrade.isInEffectAt(SPARES_LOCKS_VERSION, index));
        }
        return true;
    }

    /** Handles the decision to skip an entry: throws if this member has executed what it skips. */
    void onDecision(final long index, final DirectBuffer payload, final int at, final int length) {
        final long skipped = skipped(payload, at);
        final boolean withTimers = includesTimers(length);
        final boolean isSecond = withTimers && payload.getByte(at + Long.BYTES) == SECOND_DECISION;
        if (!table.hasSkipped(skipped) || isSecond && !table.hasDroppedTimers(skipped)) {
            throw new IllegalStateException("this member has executed "
                    + (table.hasSkipped(skipped) ? "the timers of entry " : "entry ") + skipped
                    + ", which the cluster agreed to skip (entry " + index + "): start it with"
                    + " hold-entries = " + skipped + (withTimers ? "+timers" : "") + "; if it stops"
                    + " here again, its snapshot includes that entry too, so replace its directory"
                    + " as you would a lost disk");
        }
    }
}
