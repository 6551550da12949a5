package io.quorate.node.engine;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.port.LogStorage;
import io.quorate.session.SessionTable;
import io.quorate.wire.EntryFrame;
import io.quorate.wire.EntryType;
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
 * Skipped entries are remembered with the sessions, and so in snapshots. A member that has executed
 * an entry which the others skip notices that, and stops.
 */
final class EntriesAwaitingSkip {
    private static final int RUN_BYTES = 64 << 10;

    private final LogStorage log;
    private final SessionTable table;
    private final long[] held;
    private final LongHashSet decided = new LongHashSet();       // and not yet skipped here
    private final LongHashSet withTimers = new LongHashSet();    // decided with their timers
    private final UnsafeBuffer run = new UnsafeBuffer(0, 0);
    private long seenIndex;                      // decisions up to this entry are known

    EntriesAwaitingSkip(final LogStorage log, final SessionTable table, final List<Long> held) {
        this.log = log;
        this.table = table;
        this.held = held.stream().mapToLong(Long::longValue).sorted().toArray();
    }

    /**
     * Returns the last index that may be applied before an entry that still waits for the decision
     * to skip it. Returns {@link Long#MAX_VALUE} if no entry waits.
     */
    long limit(final long appliedIndex, final long commitIndex) {
        for (final long index : held) {
            if (index > appliedIndex && index <= commitIndex && !isDecided(index, commitIndex)) {
                return index - 1;
            }
        }
        return Long.MAX_VALUE;
    }

    private boolean isDecided(final long index, final long commitIndex) {
        if (!decided.contains(index)) {
            seenIndex = Math.max(seenIndex, index);
            while (seenIndex < commitIndex) {
                final long last = log.read(seenIndex + 1, commitIndex, RUN_BYTES, run);
                for (int at = 0; at < run.capacity(); at += EntryFrame.frameLengthAt(run, at)) {
                    if (EntryFrame.type(run, at) == EntryType.SKIP) {
                        final long skipped = skipped(run, at + EntryFrame.HEADER_LENGTH);
                        decided.add(skipped);
                        if (EntryFrame.payloadLength(run, at) > Long.BYTES) {
                            withTimers.add(skipped);
                        }
                    }
                }
                seenIndex = last;
            }
        }
        return decided.contains(index);
    }

    private static long skipped(final DirectBuffer payload, final int at) {
        return payload.getLong(at, LITTLE_ENDIAN);
    }

    /**
     * Skips an entry if the cluster has agreed to, even one that would not reach the state machine.
     * Drops the timers due at it too if the decision includes them.
     */
    boolean skipIfHeld(final long index, final TimeAndTimerDispatcher time) {
        if (held.length == 0 || Arrays.binarySearch(held, index) < 0 || !decided.remove(index)) {
            return false;
        }
        table.skipped(index);
        if (withTimers.contains(index)) {
            time.skipTimers(index);
        }
        return true;
    }

    /** Handles the decision to skip an entry: throws if this member has executed that entry. */
    void onDecision(final long index, final DirectBuffer payload, final int at) {
        final long skipped = skipped(payload, at);
        if (!table.hasSkipped(skipped)) {
            throw new IllegalStateException("this member has executed entry " + skipped + ", which"
                    + " the cluster agreed to skip (entry " + index + "): start it with"
                    + " hold-entries = " + skipped + "; if it stops here again, a snapshot of its"
                    + " own has that entry too: then replace its directory as after the loss of a"
                    + " disk");
        }
    }
}
