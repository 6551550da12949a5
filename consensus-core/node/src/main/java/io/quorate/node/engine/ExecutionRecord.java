package io.quorate.node.engine;

import io.quorate.node.NodeCounter;
import io.quorate.node.status.CounterValues;
import io.quorate.wire.HeldEntryState;

/**
 * Remembers across restarts how far the state machine has ever got. A replay would hide that, and
 * {@link SkipEvidence} needs it. An entry that was begun and never finished counts as failed,
 * whether it threw, hung or ended the JVM.
 *
 * <p>The record is part of the mapped counters, so keeping it costs no system call. It is never
 * synced, so a power failure can take it back. Entries are ordered by term first, because a new
 * history uses indexes again, in higher terms.
 */
final class ExecutionRecord {
    private final CounterValues counters;
    private boolean isNew;                   // no run has finished the entry that was begun last

    /** Drops a record whose term this storage has never seen, as it belongs to another one. */
    ExecutionRecord(final CounterValues counters, final long currentTerm) {
        this.counters = counters;
        if (counters.get(NodeCounter.FURTHEST_TERM) > currentTerm) {
            CounterValues.LASTING.forEach(counter -> counters.publish(counter, 0));
        }
    }

    void onBegun(final long index, final long term) {
        isNew = !hasFinished(index, term);
        if (isNew) {
            if (term != counters.get(NodeCounter.FURTHEST_TERM)) {
                counters.publish(NodeCounter.FINISHED_INDEX, index - 1);
                counters.publish(NodeCounter.IN_TIMERS_OF, 0);
                counters.publish(NodeCounter.FURTHEST_TERM, term);
            }
            counters.publish(NodeCounter.BEGUN_INDEX, index);
        }
    }

    /** Records that the timers of that entry expire now; with 0, that they have returned. */
    void onTimersOf(final long index) {
        if (isNew) {
            counters.publish(NodeCounter.IN_TIMERS_OF, index);
        }
    }

    /** Call it before anybody gets the entry's reply. */
    void onFinished(final long index) {
        if (isNew) {
            counters.publish(NodeCounter.FINISHED_INDEX, index);
        }
    }

    private boolean hasFinished(final long index, final long term) {
        final long furthestTerm = counters.get(NodeCounter.FURTHEST_TERM);
        return term < furthestTerm
                || term == furthestTerm && index <= counters.get(NodeCounter.FINISHED_INDEX);
    }

    /** Returns what became of an entry. One success outweighs any failure before or after it. */
    HeldEntryState stateOf(final long index, final long term) {
        if (hasFinished(index, term)) {
            return HeldEntryState.EXECUTED;
        }
        if (counters.get(NodeCounter.BEGUN_INDEX) != index
                || counters.get(NodeCounter.FURTHEST_TERM) != term) {
            return HeldEntryState.UNTRIED;
        }
        return counters.get(NodeCounter.IN_TIMERS_OF) == index ? HeldEntryState.TIMER_FAILED
                : HeldEntryState.COMMAND_FAILED;
    }
}
