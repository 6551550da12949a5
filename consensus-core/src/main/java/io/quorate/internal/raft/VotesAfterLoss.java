package io.quorate.internal.raft;

import java.util.Arrays;

/**
 * Judges an election in which some voters may have lost entries that they had acknowledged.
 *
 * <p>A leader has all committed entries only if a quorum of voters that have lost nothing elected
 * it (§5.4). Any other leader must begin a new history, which ends all sessions. So without such a
 * quorum a candidate needs the votes of all voters: then no better log exists. If some stay away,
 * it waits for {@value #WAIT_TIMEOUTS} election timeouts, in which they can start or elect one
 * of themselves, and then takes any quorum. If a voter has refused because its log is better, the
 * wait is {@value #WAIT_TIMEOUTS_IF_BEHIND} timeouts: enough for that one to stand late and to end
 * its own wait, and not endless, as it may be unable to win. The wait starts again if this
 * member was paused or had no quorum for {@value #GAP_TIMEOUTS} timeouts, because no better log may
 * have been able to win meanwhile.
 *
 * <p>After a power failure, voters {@linkplain Repair#isEndInDoubt doubt} their logs' ends. If the
 * quorum needs such a voter, the candidate waits for the others too, because one of them may have
 * an entry that this voter's disk has lost. That wait is the longer one, so that their hosts can
 * boot. It must end, and it begins no new history, because most likely nothing was lost.
 */
final class VotesAfterLoss {
    private static final int WAIT_TIMEOUTS = 5;
    private static final int WAIT_TIMEOUTS_IF_BEHIND = 20;
    private static final int GAP_TIMEOUTS = 2;

    private final RaftState state;
    private final long[] granted = new long[MemberSlots.CAPACITY];       // by slot, 1 or 0
    private final long[] grantedWithoutLoss = new long[MemberSlots.CAPACITY];
    private final long[] grantedWithoutDoubt = new long[MemberSlots.CAPACITY];
    private boolean isWaiting;
    private long waitingSinceNs;
    private long quorumNs;               // when it last had one
    private boolean restsOnDoubt;        // that quorum, and on no accepted loss
    private boolean wasBehind;
    private long behindNs;               // when a voter last said so

    VotesAfterLoss(final RaftState state) {
        this.state = state;
    }

    /** Starts a pre-vote or a vote, in which only this member's own vote is granted so far. */
    void begin() {
        Arrays.fill(granted, 0);
        Arrays.fill(grantedWithoutLoss, 0);
        Arrays.fill(grantedWithoutDoubt, 0);
        onGranted(MemberSlots.SELF, state.mayLackEntries(), state.repair.isEndInDoubt());
    }

    void onGranted(final int slot, final boolean mayLackEntries, final boolean isEndInDoubt) {
        granted[slot] = 1;
        grantedWithoutLoss[slot] = mayLackEntries ? 0 : 1;
        grantedWithoutDoubt[slot] = mayLackEntries || isEndInDoubt ? 0 : 1;
    }

    /** Notes that a voter has refused because its log is more complete. */
    void onBehind() {
        wasBehind = true;
        behindNs = state.nowNs();
    }

    /** Whether the winner must begin a new history. */
    boolean beginHistory() {
        return !proveCompleteLog();
    }

    /** A quorum of the survivors that {@link LastResort} has named proves nothing. */
    private boolean proveCompleteLog() {
        return state.membership.quorum().reached(grantedWithoutLoss) == 1
                && !LastResort.hasWrittenEndOf(state.log);
    }

    /**
     * Returns whether the quorum that has voted for this member is enough, and starts the wait if
     * it is not.
     *
     * @param leaderlessNs for how long this member has known no leader
     */
    boolean suffice(final long leaderlessNs) {
        restsOnDoubt = proveCompleteLog();
        if (restsOnDoubt && state.membership.quorum().reached(grantedWithoutDoubt) == 1
                || areUnanimous()) {
            return true;
        }
        if (!hasBegunToWait(leaderlessNs)) {
            isWaiting = true;
            waitingSinceNs = state.nowNs();
        }
        quorumNs = state.nowNs();
        return waitLeftNs(leaderlessNs) == 0;
    }

    /** For how long this member still waits for the other voters; 0 if it does not. */
    long waitLeftNs(final long leaderlessNs) {
        final boolean isBehind = wasBehind && state.nowNs() - behindNs <= leaderlessNs;
        final long patienceNs = state.config.electionTimeoutNsMax()
                * (isBehind || restsOnDoubt ? WAIT_TIMEOUTS_IF_BEHIND : WAIT_TIMEOUTS);
        return hasBegunToWait(leaderlessNs)
                ? Math.max(0, patienceNs - (state.nowNs() - waitingSinceNs)) : 0;
    }

    private boolean hasBegunToWait(final long leaderlessNs) {
        return isWaiting && state.nowNs() - waitingSinceNs <= leaderlessNs
                && state.nowNs() - quorumNs <= GAP_TIMEOUTS * state.config.electionTimeoutNsMax();
    }

    private boolean areUnanimous() {
        for (int slot = 0; slot < state.membership.slots.limit(); slot++) {
            if (granted[slot] == 0 && state.membership.quorum().includes(slot)) {
                return false;
            }
        }
        return true;
    }
}
