package io.quorate.port;

/**
 * Optional: a {@link StateMachine} that implements this knows the date. It comes from the log, so
 * it is the same on all members and after a replay, and never runs backwards. It is within about a
 * second of the wall clocks of a majority of the voters, and jumps forward after an outage; for
 * durations see {@link Timers#scheduleAfter}. Its resolution is a millisecond.
 *
 * <p>The date jumps only forward, and only to a time on which a majority of the voters agrees.
 * Otherwise it is corrected by 3 seconds per minute. If the clock of a new leader differs from the
 * log's date, that leader first asks the other voters for their time, and commands wait for their
 * answers. The clocks of observers have no effect.
 */
public interface TimedStateMachine {
    /**
     * Called when the log's date has changed: before the command with that date, and after a
     * snapshot was restored. Commands logged before the state machine implemented this interface
     * may come without a time.
     *
     * @param timeMs milliseconds since the epoch
     */
    void onTime(long timeMs);
}
