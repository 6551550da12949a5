package io.quorate.internal.raft;

/**
 * The end of a leadership, as one member saw it.
 *
 * @param leaderId the member that led, which may be this one
 * @param term     the term that it led
 * @param reason   why this member stopped following it, or stepped down
 * @param silentNs how long the leader had sent nothing; 0 if this member led
 */
public record LeaderLoss(int leaderId, long term, RoleChangeReason reason, long silentNs) {
}
