package io.quorate.port;

/**
 * Optional: a {@link StateMachine} that implements this knows the date. It comes from the log, so
 * it is the same on all members and after a replay, and never runs backwards. It is within about a
 * second of the wall clocks of a majority of the voters, and jumps forward after an outage; for
 * durations see {@link Timers#scheduleAfter}. Its resolution is a millisecond.
 */
public interface TimedStateMachine {
    /**
     * The log's date has moved. Called before the command that it belongs to, and after a snapshot
     * was restored. Commands of a log that was written before the state machine implemented this
     * may come without a time.
     *
     * @param timeMs milliseconds since the epoch
     */
    void onTime(long timeMs);
}
