package io.quorate.port;

/**
 * The timers of a {@link TimerStateMachine}. They are part of snapshots, and survive leaders and
 * restarts. Call it only while the state machine applies a command or a timer expires.
 *
 * <p>At most 256 timers expire with one log entry. If more are due, the rest expire with the
 * following entries.
 */
public interface Timers {
    /**
     * Lets a timer expire once the log's date has reached {@code deadlineMs}. A timer of the same
     * number is replaced.
     *
     * @param id         any number
     * @param deadlineMs milliseconds since the epoch; if that has passed, it expires soon
     */
    void schedule(long id, long deadlineMs);

    /**
     * Schedules a timer to expire {@code delayMs} after the current entry, replacing one with the
     * same id. Clock corrections and time without a leader do not count. In an entry from before
     * wire version 5, it is an ordinary timer for the date {@code delayMs} ahead.
     *
     * <p>A restart can delay the timer by up to ten more seconds. A restarted member resumes from
     * the last time in the log, which an idle leader writes only every ten seconds.
     *
     * @param id      any number
     * @param delayMs milliseconds; at 0 or less it expires soon
     */
    default void scheduleAfter(final long id, final long delayMs) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement"
                + " scheduleAfter()");
    }

    /** Cancels a timer; returns false if there is none of that number. */
    boolean cancel(long id);
}
