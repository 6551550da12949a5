package io.quorate.port;

/**
 * Optional: a {@link StateMachine} that implements this has timers, for deadlines or a time to
 * live. A timer expires once, at the same place between the same commands on all members, no matter
 * which member leads. Implement {@link TimedStateMachine} too to learn the date, for timers
 * that wait for one.
 */
public interface TimerStateMachine {
    /**
     * Hands the state machine its timers, once, before any other call. Keep the reference; the
     * timers are saved in snapshots.
     */
    void useTimers(Timers timers);

    /**
     * Called when a timer has expired. The timer is removed, and may be scheduled again. As in
     * {@link StateMachine#apply}, whatever this throws stops the member.
     *
     * @param id its number
     */
    void onTimer(long id);

    /**
     * Whether an operator's skip of an entry's timers drops this one. The timers of locks are not
     * what has failed, and their locks would never be released. The answer may depend only on the
     * replicated state.
     *
     * @hidden
     */
    default boolean isTimerSkippable(final long id) {
        return true;
    }
}
