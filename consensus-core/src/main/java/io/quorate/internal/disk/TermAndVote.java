package io.quorate.internal.disk;

import io.quorate.port.VoteStore;

/**
 * Term, vote and lease promise of a member (Raft's hard state). It rejects changes that Raft
 * forbids. Owned by the node's thread.
 */
public final class TermAndVote {
    private long term;
    private int votedFor = VoteStore.NOBODY;
    private long promiseNs;

    /** The current term. */
    public long term() {
        return term;
    }

    /** The member that got this member's vote in the current term, or {@link VoteStore#NOBODY}. */
    public int votedFor() {
        return votedFor;
    }

    /** The longest lease promise that this member ever gave a leader, in nanoseconds. */
    public long promiseNs() {
        return promiseNs;
    }

    /**
     * Replaces the term, the vote and the lease promise.
     *
     * @throws IllegalStateException if the term or the promise would fall, or if a vote would
     *         change within its term; that is a bug, and the node must stop
     */
    public void replace(final long newTerm, final int newVotedFor, final long newPromiseNs) {
        final boolean isVoteTakenBack = newTerm == term && votedFor != VoteStore.NOBODY
                && newVotedFor != votedFor;
        if (newTerm < term || newPromiseNs < promiseNs || isVoteTakenBack) {
            throw new IllegalStateException("term " + term + ", vote " + votedFor + ", promise "
                    + promiseNs + " ns cannot become term " + newTerm + ", vote " + newVotedFor
                    + ", promise " + newPromiseNs + " ns");
        }
        term = newTerm;
        votedFor = newVotedFor;
        promiseNs = newPromiseNs;
    }
}
