package io.quorate.internal.raft;

/**
 * Whether a member is healthy enough to lead, as its node judges. It has no influence on its votes.
 */
public enum Fitness {
    /** Healthy. */
    FIT,
    /** Unhealthy: it starts no elections, and as a leader hands over to another member. */
    UNFIT,
    /**
     * Unhealthy, but there has been no leader for so long that it starts elections all the same.
     */
    NEEDED
}
