package io.quorate.internal.raft;

/**
 * This member has committed entries that the leader lacks, because the cluster has begun a new
 * history without them. The node stops: its state is wrong now, and may be the last copy of
 * acknowledged writes, so only an operator may give it up.
 */
public final class LostHistoryException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    LostHistoryException(final int memberId, final int leaderId, final long commitIndex,
            final long commitTerm) {
        super("member " + memberId + " has committed entries up to entry " + commitIndex
                + " of term " + commitTerm + ", but its leader, member " + leaderId
                + ", lacks some of them, because the cluster began a new history without them after"
                + " \"quorate recover\". Keep this member's directory if you need those writes, and"
                + " replace its disk as docs/operate/change.md#replace-a-disk describes");
    }
}
