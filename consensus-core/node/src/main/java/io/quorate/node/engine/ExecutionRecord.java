package io.quorate.node.engine;

import static io.quorate.node.NodeCounter.ATTEMPTS;
import static io.quorate.node.NodeCounter.BEGUN_INDEX;
import static io.quorate.node.NodeCounter.BEGUN_TERM;
import static io.quorate.node.NodeCounter.FINISHED_INDEX;
import static io.quorate.node.NodeCounter.IN_TIMERS_OF;

import io.quorate.node.NodeCounter;
import io.quorate.node.status.CounterValues;
import io.quorate.port.LogStorage;
import io.quorate.wire.EntryFrame;
import io.quorate.wire.HeldEntryState;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Remembers across restarts how far the state machine has ever got. A replay would hide that, and
 * {@link SkipEvidence} needs it. An entry has failed if it threw, or if two runs have ended within
 * it, as when it hangs or ends the JVM. One such end proves nothing: it may be a kill, and the
 * record may be older than the entry's success.
 *
 * <p>The record is part of the counters, so keeping it costs no system call. It is never synced,
 * and on some file systems it lags by some milliseconds. Entries are ordered by term first, because
 * a new history uses indexes again, in higher terms.
 */
final class ExecutionRecord {
    private static final int FAILED = 2;     // attempts

    private final CounterValues counters;
    /** The last run may have ended in any unfinished entry up to this one, so none may lag. */
    private final long lastSuspect;
    private boolean isNew;                   // no run has finished the entry that was begun last

    /** Drops a record whose term this storage has never seen, as it belongs to another one. */
    ExecutionRecord(final CounterValues counters, final long currentTerm, final LogStorage log) {
        this.counters = counters;
        if (counters.get(BEGUN_TERM) > currentTerm) {
            CounterValues.LASTING.forEach(counter -> counters.publish(counter, 0));
        }
        final long applied = counters.appliedInLastRun();
        if (counters.get(BEGUN_TERM) == 0 && applied >= log.firstIndex()
                && applied <= log.lastIndex()) {         // 53010455 has left only this counter
            final UnsafeBuffer entry = new UnsafeBuffer(0, 0);
            log.read(applied, applied, 1, entry);
            beginTerm(applied + 1, EntryFrame.term(entry, 0));
        }
        lastSuspect = counters.get(BEGUN_TERM) == 0 ? 0 : log.lastIndex();
    }

    void onBegun(final long index, final long term) {
        isNew = !hasFinished(index, term);
        if (!isNew) {
            return;
        }
        if (term != counters.get(BEGUN_TERM)) {
            beginTerm(index, term);
        }
        counters.publish(ATTEMPTS,
                index == counters.get(BEGUN_INDEX) ? counters.get(ATTEMPTS) + 1 : 1);
        record(BEGUN_INDEX, index, index);
    }

    private void beginTerm(final long index, final long term) {
        counters.publish(BEGUN_INDEX, index - 1);
        counters.publish(FINISHED_INDEX, index - 1);
        counters.publish(IN_TIMERS_OF, 0);
        counters.publish(BEGUN_TERM, term);
        counters.writeFile();
    }

    /** Records that the timers of that entry expire now; with 0, that they have returned. */
    void onTimersOf(final long index) {
        if (isNew) {
            record(IN_TIMERS_OF, index, counters.get(BEGUN_INDEX));
        }
    }

    /** Call it before anybody gets the entry's reply. */
    void onFinished(final long index) {
        if (isNew) {
            record(FINISHED_INDEX, index, index);
        }
    }

    /** Records that the entry that was begun last has thrown. */
    void onThrown() {
        if (isNew) {
            counters.publish(ATTEMPTS, FAILED);
            counters.writeFile();
        }
    }

    private void record(final NodeCounter counter, final long value, final long entry) {
        counters.publish(counter, value);
        if (entry <= lastSuspect) {
            counters.writeFile();
        }
    }

    private boolean hasFinished(final long index, final long term) {
        final long begunTerm = counters.get(BEGUN_TERM);
        return term < begunTerm || term == begunTerm && index <= counters.get(FINISHED_INDEX);
    }

    /** Returns what became of an entry. One success outweighs any failure before or after it. */
    HeldEntryState stateOf(final long index, final long term) {
        if (hasFinished(index, term)) {
            return HeldEntryState.EXECUTED;
        }
        if (counters.get(BEGUN_INDEX) != index || counters.get(BEGUN_TERM) != term
                || counters.get(ATTEMPTS) < FAILED) {
            return HeldEntryState.UNTRIED;
        }
        return counters.get(IN_TIMERS_OF) == index ? HeldEntryState.TIMER_FAILED
                : HeldEntryState.COMMAND_FAILED;
    }
}
