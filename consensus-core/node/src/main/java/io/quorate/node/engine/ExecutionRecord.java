package io.quorate.node.engine;

import io.quorate.node.NodeCounter;
import io.quorate.node.status.CounterValues;
import io.quorate.wire.HeldEntryState;

/**
 * Remembers across restarts how far the state machine has ever got, and where it has last failed.
 * A replay would hide both, and {@link SkipEvidence} needs them.
 *
 * <p>The record is part of the counters, so keeping it costs no system call. It is never synced:
 * a kill can lose the last cycle, and a power failure what the kernel had not written yet. Entries
 * are ordered by term first, because a new history uses indexes again, in higher terms.
 */
final class ExecutionRecord {
    private final CounterValues counters;

    /** Drops a record whose terms this storage has never seen, as it belongs to another one. */
    ExecutionRecord(final CounterValues counters, final long currentTerm) {
        this.counters = counters;
        if (Math.max(counters.get(NodeCounter.FURTHEST_TERM),
                counters.get(NodeCounter.FAILED_TERM)) > currentTerm) {
            CounterValues.LASTING.forEach(counter -> counters.set(counter, 0));
        }
    }

    /** Records that all entries up to this one were applied. */
    void onApplied(final long index, final long term) {
        if (!hasApplied(index, term)) {
            counters.set(NodeCounter.FURTHEST_INDEX, index);
            counters.set(NodeCounter.FURTHEST_TERM, term);
        }
    }

    private boolean hasApplied(final long index, final long term) {
        final long furthestTerm = counters.get(NodeCounter.FURTHEST_TERM);
        return term < furthestTerm
                || term == furthestTerm && index <= counters.get(NodeCounter.FURTHEST_INDEX);
    }

    /** Records that the state machine has failed or hangs at that entry. */
    void onFailure(final long index, final long term, final boolean isInTimer) {
        counters.set(NodeCounter.FAILED_INDEX, index);
        counters.set(NodeCounter.FAILED_TERM, term);
        counters.set(NodeCounter.FAILED_IN_TIMER, isInTimer ? 1 : 0);
    }

    /** Returns what became of an entry. One success outweighs any failure before or after it. */
    HeldEntryState stateOf(final long index, final long term) {
        if (hasApplied(index, term)) {
            return HeldEntryState.EXECUTED;
        }
        if (counters.get(NodeCounter.FAILED_INDEX) != index
                || counters.get(NodeCounter.FAILED_TERM) != term) {
            return HeldEntryState.UNTRIED;
        }
        return counters.get(NodeCounter.FAILED_IN_TIMER) == 0 ? HeldEntryState.COMMAND_FAILED
                : HeldEntryState.TIMER_FAILED;
    }
}
