package io.quorate.node.engine;

import io.quorate.checkpoint.RecordKind;
import io.quorate.port.Timers;
import io.quorate.session.SessionTable;

/**
 * The timers of a state machine: those that wait for a date, and those that wait for a duration,
 * which the log's stamps measure. A number belongs to one timer of either kind. Until the date is a
 * clock of its own, both kinds are kept as dates, in the format that older builds read.
 */
final class StateMachineTimers implements Timers {
    static final int KIND_BY_DATE = 5;                   // of their records in a snapshot
    static final int KIND_BY_DURATION = 17;
    private static final long TIME_MS_MAX = 1L << 61;    // sums and differences do not overflow

    final TimerTable byDate = new TimerTable(KIND_BY_DATE, RecordKind.TIMER_BY_DATE);
    final TimerTable byDuration = new TimerTable(KIND_BY_DURATION, RecordKind.TIMER_BY_DURATION);
    private final SessionTable sessions;
    private final ReplicatedWallClock date;

    StateMachineTimers(final SessionTable sessions, final ReplicatedWallClock date) {
        this.sessions = sessions;
        this.date = date;
    }

    @Override
    public void schedule(final long id, final long deadlineMs) {
        if (byDuration.size() > 0) {
            byDuration.cancel(id);
        }
        byDate.schedule(id, deadlineMs);
    }

    @Override
    public void scheduleAfter(final long id, final long delayMs) {
        (date.isSet() ? byDate : byDuration).cancel(id);
        final long deadlineMs = bounded(sessions.nowMs()) + bounded(delayMs);
        (date.isSet() ? byDuration : byDate).schedule(id, deadlineMs);
    }

    @Override
    public boolean cancel(final long id) {
        return byDate.cancel(id) || byDuration.size() > 0 && byDuration.cancel(id);
    }

    boolean isEmpty() {
        return byDate.size() == 0 && byDuration.size() == 0;
    }

    /**
     * Returns the log time at which the next timer expires. Wall clock deadlines are converted with
     * the clock's offset at {@code stampMs}.
     */
    long nextDeadlineMs(final long stampMs) {
        return Math.min(nextByDateMs(stampMs), byDuration.nextDeadlineMs());
    }

    private long nextByDateMs(final long stampMs) {
        final long deadlineMs = byDate.nextDeadlineMs();
        return deadlineMs == TimerTable.NONE || !date.isSet() ? deadlineMs
                : bounded(deadlineMs) - date.offsetAt(stampMs);
    }

    /** Removes the timer that is the first to expire, and returns its number. */
    long removeNext(final long stampMs) {
        return nextByDateMs(stampMs) <= byDuration.nextDeadlineMs() ? byDate.removeNext()
                : byDuration.removeNext();
    }

    void clear() {
        byDate.clear();
        byDuration.clear();
    }

    private static long bounded(final long ms) {
        return Math.max(-TIME_MS_MAX, Math.min(TIME_MS_MAX, ms));
    }
}
