package io.quorate.internal.detector;

/**
 * Decides how long a member waits before it starts an election, and before it starts the next one
 * if that has no result. Random delays keep members from splitting the vote. Not thread safe;
 * allocates nothing.
 */
public interface ElectionSchedule {
    /**
     * Returns how long to wait between suspecting the leader and starting an election, in
     * nanoseconds.
     */
    long standDelayNs();

    /** How many nanoseconds to wait for a leader before starting the next election. */
    long roundNs();

    /** Tells the schedule that this member has started an election. */
    void stood();

    /** Tells the schedule that a leader has committed an entry of its own term. */
    void established();
}
