package io.quorate.port;

/**
 * Optional: a {@link StateMachine} that implements this has timers, for deadlines or a time to
 * live. A timer expires once, at the same place between the same commands on all members, no matter
 * which member leads. Implement {@link TimedStateMachine} too to learn the date, for timers
 * that wait for one.
 */
public interface TimerStateMachine {
    /** Called once, before anything else. Keep the timers; they are part of snapshots. */
    void useTimers(Timers timers);

    /**
     * A timer has expired. It is gone, and may be scheduled again. As in {@link
     * StateMachine#apply}, whatever this throws stops the member.
     *
     * @param id its number
     */
    void onTimer(long id);
}
