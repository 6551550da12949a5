package io.quorate.sim;

/** A running node's role and membership at the moment when a fault strikes it. */
public enum Part {
    /** A voter that follows a leader or waits for one. */
    FOLLOWER,
    /** A voter that asks for pre-votes. */
    PRE_CANDIDATE,
    /** A candidate: it has started an election in a new term. */
    CANDIDATE,
    /** The leader of its term. */
    LEADER,
    /** A member that receives the log and is to become a voter. */
    LEARNER,
    /** A member that receives the log and never votes. */
    OBSERVER,
    /** A node whose newest configuration does not name it. */
    OUTSIDER
}
