package io.quorate.internal.raft;

import io.quorate.raft.TransferOutcome;

/**
 * Returns leadership to the member with the highest priority, once that member has kept up with the
 * log for the hold time without a break. Each attempt that fails doubles the time to the next one,
 * as clients have to wait during a transfer.
 *
 * <p>A leader that was elected as a last resort (see {@link ElectionPriority}) hands over at once:
 * it accepts no commands until a better voter has answered, and transfers leadership to that one.
 * If none answers within half the shortest election timeout, or the transfer fails, it leads like
 * any other. One that has diverged never does: it passes on its entries and hands over, or resigns.
 */
final class PreferredLeaderPolicy {
    private static final int HOLDS_MAX = 16;     // longest pause between two attempts

    private final RaftState state;
    private final LeadershipTransfer transfer;
    private final long holdNs;
    private final long silenceNsMax;
    private ReplicationProgress preferred;
    private long sinceNs;
    private long agreedBefore;           // the commit index a heartbeat ago
    private boolean isInterim;           // elected as a last resort
    private long divergedUntilNs;
    private long mayTransferNs;          // earliest time of the next attempt
    private long pauseNs;                // from the next attempt to the one after it

    PreferredLeaderPolicy(final RaftState state, final LeadershipTransfer transfer) {
        this.state = state;
        this.transfer = transfer;
        holdNs = state.config.preferenceHoldNs();
        silenceNsMax = state.config.electionTimeoutNsMin() / 2;
        pauseNs = holdNs;
        mayTransferNs = state.nowNs();
    }

    /** Starts a term as leader. */
    void begin(final long nowNs, final boolean isElectedAsLastResort) {
        preferred = null;
        sinceNs = nowNs;
        agreedBefore = Long.MAX_VALUE;
        if (transfer.outcome() == TransferOutcome.DONE) {
            pauseNs = holdNs;
            mayTransferNs = nowNs;
        }
        isInterim = isElectedAsLastResort && nowNs - mayTransferNs >= 0;
        divergedUntilNs = nowNs
                + (state.comparison.isSilenced() ? state.config.electionTimeoutNsMax() : 0);
    }

    /** Whether this leader has diverged, and has no time left to hand over. */
    boolean mustResign(final long nowNs) {
        return state.comparison.isSilenced() && nowNs - divergedUntilNs >= 0;
    }

    /** Whether this leader refuses commands for now, as it may hand over to a better one. */
    boolean isInterim() {
        return isInterim || state.comparison.isSilenced();
    }

    /**
     * Returns the member to transfer leadership to now, or 0 for none. Called at each heartbeat.
     */
    int transferTarget(final long nowNs, final ReplicationProgress[] peers) {
        isInterim &= nowNs - sinceNs < silenceNsMax;
        final ReplicationProgress next = isInterim() ? bestSuccessor(peers)
                : steadyPreferred(nowNs, peers);
        if (next == null || transfer.outcome() == TransferOutcome.UNDER_WAY
                || state.membership.isChanging(state.commitIndex())) {
            return 0;
        }
        isInterim = false;
        sinceNs = nowNs;
        mayTransferNs = nowNs + pauseNs;
        pauseNs = Math.min(2 * pauseNs, HOLDS_MAX * holdNs);
        return next.id;
    }

    /** Returns the healthy, responsive voter with the longest log; null if there is none. */
    private ReplicationProgress bestSuccessor(final ReplicationProgress[] peers) {
        ReplicationProgress best = null;
        for (final ReplicationProgress peer : peers) {
            if (state.membership.quorum().includes(peer.slot) && peer.acknowledgedRound() > 0
                    && !peer.isUnhealthy()
                    && ElectionPriority.mayStartElection(state.configuration(), peer.id)
                    && (best == null || peer.matchIndex() > best.matchIndex())) {
                best = peer;
            }
        }
        return best;
    }

    /** The preferred member, if it has kept up for the hold time; else null. */
    private ReplicationProgress steadyPreferred(final long nowNs,
            final ReplicationProgress[] peers) {
        final ReplicationProgress most = mostPreferred(nowNs, peers);
        agreedBefore = state.commitIndex();
        if (most == null || most != preferred) {
            preferred = most;
            sinceNs = nowNs;
        }
        final boolean isDue = nowNs - sinceNs >= holdNs && nowNs - mayTransferNs >= 0;
        return isDue ? preferred : null;
    }

    /**
     * The up-to-date voter with the highest priority above this leader's; null if there is none.
     */
    private ReplicationProgress mostPreferred(final long nowNs, final ReplicationProgress[] peers) {
        ReplicationProgress most = null;
        int priority = ElectionPriority.priority(state.configuration(), state.id);
        for (final ReplicationProgress peer : peers) {
            final int its = ElectionPriority.priority(state.configuration(), peer.id);
            if (its > priority && state.membership.quorum().includes(peer.slot)
                    && !peer.isUnhealthy() && keepsUp(nowNs, peer)) {
                most = peer;
                priority = its;
            }
        }
        return most;
    }

    private boolean keepsUp(final long nowNs, final ReplicationProgress peer) {
        return peer.matchIndex() >= agreedBefore && nowNs - peer.contactNs() < silenceNsMax;
    }
}
