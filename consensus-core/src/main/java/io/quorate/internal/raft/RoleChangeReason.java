package io.quorate.internal.raft;

/**
 * Why a member has changed its role or its leader. The code that decides a change names it, because
 * the reason cannot be worked out afterwards. For example, a leader that was cut off and one that
 * was removed both end up as followers in the same term.
 */
public enum RoleChangeReason {
    /** The member has opened its storage. It always begins as a follower. */
    STARTED,
    /** A message has arrived from the leader of the member's own term. */
    LEADER_FOUND,
    /** A message of a newer term has arrived (§5.1). */
    NEWER_TERM,
    /** The leader has asked a voter to take over (thesis §3.10). Both of them give this reason. */
    TRANSFER,

    /** A follower's failure detector suspects the leader. */
    LEADER_SILENT,
    /** The leader's host has reported that the leader's process has ended. */
    LEADER_PROCESS_ENDED,
    /** The leader has said that it has stepped down. */
    LEADER_RESIGNED,
    /** The election timeout has passed while no leader was known. */
    ELECTION_TIMEOUT,
    /** An operator has ordered the member to found the cluster. */
    FORCED_BOOTSTRAP,

    /** A quorum has granted its pre-votes or its votes. */
    VOTES_GRANTED,
    /** So many voters have refused that the candidate cannot win. */
    VOTES_REFUSED,
    /** A pre-candidate lets a preferred member go first. */
    YIELDED,
    /** A candidate with an empty log has learned that another member has a log. */
    LOG_EXISTS,

    /** No quorum has acknowledged the leader's heartbeats in time (thesis §6.2). */
    QUORUM_LOST,
    /** A quorum answers the leader's heartbeats, but receives none of its entries. */
    REPLICATION_STALLED,
    /** The leader's state machine hangs, and no transfer to a member that is ahead has worked. */
    STATE_MACHINE_HANGS,
    /** The leader has found damage in an entry that is not committed. */
    LOG_DAMAGED,
    /** The leader has executed the log differently from the majority. */
    DIVERGED,
    /** The committed configuration does not list the member as a voter (thesis §4.2.2). */
    NO_LONGER_VOTER
}
