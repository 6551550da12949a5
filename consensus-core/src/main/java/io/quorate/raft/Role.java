package io.quorate.raft;

/** The role of a member in its term (§5.1, thesis §9.6). */
public enum Role {
    /** Follows a leader, or waits for one. */
    FOLLOWER,
    /** Asks whether it would be elected, without raising its term yet. */
    PRE_CANDIDATE,
    /** Has raised its term, voted for itself and asks for votes. */
    CANDIDATE,
    /** Was elected by a quorum; the only member that appends entries in this term. */
    LEADER
}
