package io.quorate.raft;

/**
 * Decides when a new member is up to date enough to become a voter (thesis §4.2.1). A round
 * replicates what was in the leader's log at its start. The member is ready after a round that took
 * less than the shortest election timeout: commits would then stall no longer than that.
 *
 * <p>A member that restores a snapshot makes progress for as long as it is heard. Its rounds begin
 * when it has restored it, because its state machine may keep it from answering until then.
 */
final class LearnerCatchUp {
    private static final int ROUNDS_MAX = 10;
    /**
     * Election timeouts that a member has for its first progress, as connections may be missing
     * yet.
     */
    private static final int TIMEOUTS_TO_COME_UP = 10;
    /**
     * Election timeouts without progress while it loads a snapshot: its disk may stall, and so may
     * one call of its state machine. A minute by default. Sending to a dead member ends sooner.
     */
    private static final int TIMEOUTS_TO_LOAD = 120;

    private final ReplicationProgress member;
    private final long timeoutNs;
    private long goalIndex;
    private long roundBeganNs;
    private long progressNs;
    private long matchIndex;
    private long snapshotBytes;       // written there, if it receives a snapshot
    private boolean isLoading;        // it receives or restores a snapshot
    private int rounds;
    private boolean wasFast;

    LearnerCatchUp(final ReplicationProgress member, final long lastIndex, final long nowNs,
            final long timeoutNs) {
        this.member = member;
        this.timeoutNs = timeoutNs;
        goalIndex = lastIndex;
        roundBeganNs = nowNs;
        progressNs = nowNs;
        matchIndex = member.matchIndex();
    }

    /** Records the member's progress; the leader's log ends at {@code lastIndex}. */
    void onTime(final long lastIndex, final long nowNs) {
        final long match = member.matchIndex();
        final long bytes = member.snapshotTransfer.written();
        final boolean isLoadingNow =
                member.isRestoring() || member.state() == ReplicationProgress.State.SNAPSHOT;
        if (match > matchIndex || bytes != snapshotBytes || isLoadingNow != isLoading
                || (match >= lastIndex || member.isRestoring()) && isHeard(nowNs)) {
            progressNs = nowNs;
        }
        matchIndex = match;
        snapshotBytes = bytes;
        isLoading = isLoadingNow;
        if (member.isRestoring()) {
            wasFast = false;
            beginRound(lastIndex, nowNs);
        } else if (match >= goalIndex && !wasFast) {
            wasFast = nowNs - roundBeganNs < timeoutNs;
            rounds++;
            beginRound(lastIndex, nowNs);
        }
    }

    private void beginRound(final long lastIndex, final long nowNs) {
        goalIndex = lastIndex;
        roundBeganNs = nowNs;
    }

    /** Whether the learner is alive, its last catch-up round was fast, and its storage is known. */
    boolean isReady(final long nowNs) {
        return wasFast && isHeard(nowNs) && member.identity() != Configuration.UNBOUND;
    }

    /** Whether the member has used up its rounds, or made no progress for too long. */
    boolean hasFailed(final long nowNs) {
        final boolean hasBegun = matchIndex > 0 || snapshotBytes > 0;
        final int timeouts = isLoading ? TIMEOUTS_TO_LOAD : hasBegun ? 1 : TIMEOUTS_TO_COME_UP;
        return !wasFast && rounds >= ROUNDS_MAX || nowNs - progressNs > timeouts * timeoutNs;
    }

    private boolean isHeard(final long nowNs) {
        return nowNs - member.contactNs() <= timeoutNs;
    }
}
