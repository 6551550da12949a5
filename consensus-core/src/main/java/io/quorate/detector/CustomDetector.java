package io.quorate.detector;

/**
 * A failure detector of your own, which decides how long a follower waits for a silent leader. To
 * use it, set {@code detector} to the full name of your class. The class must be public, have a
 * public constructor without parameters, and be on the class path of every member.
 *
 * <p>Safety never depends on a detector: one that suspects too early only causes needless
 * elections. A member also suspects its leader, whatever the detector says, when their link breaks
 * or the leader reports that it is unhealthy.
 *
 * <p>Each member has its own instance, and calls it on the member's thread, so it must not block.
 * Times are nanoseconds of a monotonic clock, which is virtual in the simulator. Read no other
 * clock, and compare two times by their difference.
 */
public interface CustomDetector {
    /**
     * Begins to watch a leader, and forgets the one before. It is called before any other method.
     *
     * @param heartbeatNs       the longest time between two messages of a working leader
     * @param electionTimeoutNs the shortest {@code election-timeout}
     */
    void start(long heartbeatNs, long electionTimeoutNs, long nowNs);

    /** Reports a heartbeat or entries from the leader. Under load, this is called very often. */
    void onHeard(long nowNs);

    /** Returns the time at which to suspect the leader, unless it is heard before. */
    long deadlineNs();
}
