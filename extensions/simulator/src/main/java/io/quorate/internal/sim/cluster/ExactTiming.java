package io.quorate.internal.sim.cluster;

import io.quorate.wire.Message;

/**
 * Replaces random times by exact ones, for measurements in virtual time: members react at once,
 * disks take what the run's parameters say, and each message takes as long as this decides.
 */
public interface ExactTiming {
    /** In place of a delay: the message is lost. */
    long LOST = -1;

    /**
     * Decides how long a message travels.
     *
     * @param length the length of the whole message, in bytes
     * @param isBulk whether it carries entries or a piece of a snapshot
     * @return nanoseconds, or {@link #LOST}
     */
    long delayNs(int from, int to, Message message, int length, boolean isBulk);

    /** Called whenever a member has no more work to do. */
    void onWorked(SimulatedNode node);
}
