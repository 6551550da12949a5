package io.quorate.internal.node.time;

import io.quorate.internal.abilities.HistoryAwareStateMachine;
import io.quorate.internal.frames.EntryType;
import io.quorate.internal.frames.WallClockEntry;
import io.quorate.internal.node.parts.ExecutionRecord;
import io.quorate.internal.node.standin.Loan;
import io.quorate.internal.sessions.HistoryState;
import io.quorate.internal.sessions.SessionTable;
import io.quorate.node.ApplyException;
import io.quorate.port.StateMachine;
import io.quorate.port.TimedStateMachine;
import io.quorate.port.TimerStateMachine;
import org.agrona.DirectBuffer;

/**
 * Tells the state machine the log's date, and lets its timers expire. Both happen as entries are
 * applied, so they are the same on all members.
 * <pre>
 *   entry with a time stamp ──► onTime ──► onTimer, up to {@value #TIMERS_PER_ENTRY} ──► apply
 * </pre>
 * If more timers are due, they expire with the next entries. That limit belongs to the log's
 * format: members with different limits would apply commands and timers in a different order.
 */
public final class TimeAndTimerDispatcher {
    private static final int TIMERS_PER_ENTRY = 256;
    private static final long UNKNOWN = Long.MIN_VALUE;
    /**
     * A member that starts counts durations from the newest stamp. While timers wait for one, the
     * log gets a stamp this often, so that restarts delay them by no more.
     */
    private static final long STAMP_INTERVAL_MS = 10_000;

    private final SessionTable sessions;
    private final Loan loan;
    private final TimedStateMachine timed;               // null if it needs no time
    private final TimerStateMachine machine;             // null if it has no timers
    private final ReplicatedWallClock date = new ReplicatedWallClock();
    private final StateMachineTimers timers;
    private final ClockAndTimersCodec records;
    private final boolean isHistoryUsed;
    private long toldMs = UNKNOWN;
    private long expiredWith;                            // timers have expired with this entry

    /** Finds out what the state machine needs. */
    public TimeAndTimerDispatcher(final StateMachine stateMachine, final SessionTable sessions,
            final Loan loan) {
        this.sessions = sessions;
        this.loan = loan;
        timed = stateMachine.ability(TimedStateMachine.class);
        machine = stateMachine.ability(TimerStateMachine.class);
        timers = new StateMachineTimers(sessions, date);
        records = new ClockAndTimersCodec(date, timers, machine != null);
        if (machine != null) {
            machine.useTimers(timers);
        }
        final HistoryAwareStateMachine aware = stateMachine.ability(HistoryAwareStateMachine.class);
        isHistoryUsed = aware != null;
        if (isHistoryUsed) {
            aware.useHistory(sessions.history());
        }
    }

    /** Whether the state machine reads {@link #history}, as one with locks does. */
    boolean isHistoryUsed() {
        return isHistoryUsed;
    }

    /** The present history, as of the last entry that was applied. */
    HistoryState history() {
        return sessions.history();
    }

    /** Whether the state machine needs the time of each command. */
    public boolean isNeeded() {
        return timed != null || machine != null;
    }

    /** The date, as of the last entry that was applied. */
    ReplicatedWallClock date() {
        return date;
    }

    /** Returns the part that saves the date and the timers in snapshots, and restores them. */
    public ClockAndTimersCodec records() {
        return records;
    }

    /** Whether any timer waits. */
    boolean hasTimers() {
        return !timers.isEmpty();
    }

    /**
     * Returns the log time at which the leader must append an entry so that pending timers advance.
     * {@code stampMs} is the current log time.
     */
    long nextStampMs(final long stampMs) {
        final long deadlineMs = timers.nextDeadlineMs(stampMs);
        return timers.byDuration.size() == 0 ? deadlineMs
                : Math.min(deadlineMs, sessions.nowMs() + STAMP_INTERVAL_MS);
    }

    /**
     * Applies a {@link WallClockEntry}, which also advances the sessions' time like any time stamp.
     */
    public void onDate(final long index, final DirectBuffer payload, final int at,
            final int length) {
        final boolean isFirstTime = sessions.nowMs() == UNKNOWN;
        final long aheadMs = isFirstTime ? 0
                : Math.max(0, date.offsetAt(sessions.nowMs()) - date.targetOffsetMs());
        sessions.onEntry(index, EntryType.SESSION_KEEP_ALIVE, payload, at);
        if (isFirstTime) {
            date.begin(sessions.nowMs(), WallClockEntry.offsetMs(payload, at));
        } else {
            date.correct(sessions.nowMs(), WallClockEntry.offsetMs(payload, at),
                    WallClockEntry.isJump(payload, at));
        }
        if (length >= WallClockEntry.HISTORY_LENGTH && sessions.history().isUndated()) {
            // A date that was ahead of the clocks only drifts back, so the lost history's date can
            // still be ahead of them by as much.
            sessions.history().onDate(dateMs(), sessions.nowMs() + date.targetOffsetMs() + aheadMs,
                    WallClockEntry.lockWaitMs(payload, at));
        }
    }

    /** Tells the state machine the date of the restored state. */
    public void onRestored() {
        tell(dateMs());
    }

    private long dateMs() {
        return sessions.nowMs() + date.offsetAt(sessions.nowMs());   // 0 while there is no stamp
    }

    /**
     * Tells the state machine an entry's date and fires due timers, before the entry's command is
     * applied.
     */
    public void advance(final long index, final ExecutionRecord record) {
        tellIfChanged();
        if (machine != null && index != expiredWith && isTimerDue()) {
            expiredWith = index;
            record.onTimersOf(index);
            for (int i = 0; i < TIMERS_PER_ENTRY && isTimerDue(); i++) {
                expire(index, timers.removeNext(sessions.nowMs()));
            }
            record.onTimersOf(0);
        }
    }

    private boolean isTimerDue() {
        return timers.nextDeadlineMs(sessions.nowMs()) <= sessions.nowMs();
    }

    private void expire(final long index, final long timer) {
        loan.begin(Loan.Call.TIMER);
        try {
            machine.onTimer(timer);
        } catch (final InternalError e) {                // a page of a mapped file cannot be read
            throw e;
        } catch (final Throwable reason) {
            throw new ApplyException(index, timer, reason);
        } finally {
            loan.end();
        }
    }

    /**
     * Removes the timers that expire with an entry, without telling the state machine.
     *
     * @param sparesLocks whether the timers that are not skippable expire instead
     */
    public void skipTimers(final long index, final boolean sparesLocks) {
        expiredWith = index;
        for (int i = 0; i < TIMERS_PER_ENTRY && isTimerDue(); i++) {
            final long timer = timers.removeNext(sessions.nowMs());
            if (sparesLocks && !machine.isTimerSkippable(timer)) {
                tellIfChanged();
                expire(index, timer);
            }
        }
    }

    private void tellIfChanged() {
        final long dateMs = dateMs();
        if (dateMs != toldMs) {
            tell(dateMs);
        }
    }

    private void tell(final long dateMs) {
        toldMs = dateMs;
        if (timed != null && dateMs != UNKNOWN) {
            loan.begin(Loan.Call.LISTENER);
            try {
                timed.onTime(dateMs);
            } finally {
                loan.end();
            }
        }
    }
}
