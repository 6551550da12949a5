package io.quorate.internal.raft;

/**
 * Makes a leader give way if no quorum receives its entries, as when its link drops long datagrams.
 * It has the longest log and would win again, so it then counts as unfit for a while: it starts an
 * election last, and no leader hands over to it. That time doubles when it happens again.
 *
 * <p>The leader gives way after eight times the shortest election timeout. It is then unfit for 30
 * times the longest one. The doubling ends at 64 times that length.
 */
public final class StalledLeadership {
    private static final int STALL_TIMEOUTS = 8;         // shortest election timeouts
    private static final int UNFIT_TIMEOUTS = 30;        // longest election timeouts
    private static final int DOUBLINGS_MAX = 6;

    private final RaftState state;
    private final long stallNs;
    private final long unfitNs;
    private final long[] advancedNs = new long[MemberSlots.CAPACITY];    // by slot; reused
    private long term;                                   // in which it last gave way; 0 if never
    private long termBefore;
    private long gaveWayNs;
    private int doublings;

    StalledLeadership(final RaftState state) {
        this.state = state;
        stallNs = STALL_TIMEOUTS * state.config.electionTimeoutNsMin();
        unfitNs = UNFIT_TIMEOUTS * state.config.electionTimeoutNsMax();
    }

    /** Returns whether this leader must step down now. Called at the start of a round. */
    boolean givesWay(final ReplicationProgress[] peers, final long nowNs) {
        for (final ReplicationProgress peer : peers) {
            advancedNs[peer.slot] = peer.delivery.advancedNs() - nowNs;  // nanoTime may wrap
        }
        advancedNs[MemberSlots.SELF] = 0;
        if (-state.membership.quorum().reached(advancedNs) < stallNs) {
            return false;
        }
        final boolean isRepeated = term != 0 && nowNs - gaveWayNs < unfitNs << DOUBLINGS_MAX + 1;
        doublings = isRepeated ? Math.min(doublings + 1, DOUBLINGS_MAX) : 0;
        termBefore = term;
        term = state.term();
        gaveWayNs = nowNs;
        return true;
    }

    /** The last term in which this member gave way; 0 if it never did. */
    public long term() {
        return term;
    }

    /** Whether it gave way both in this term and in the one before. */
    boolean hasJustFailedTwice() {
        return termBefore != 0 && termBefore == term - 1 && term == state.term();
    }

    /** Whether it gave way so lately that others should lead. */
    public boolean forbidsLeading() {
        return term != 0 && state.nowNs() - gaveWayNs < unfitNs << doublings;
    }
}
