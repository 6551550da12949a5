package io.quorate.internal.raft;

import io.quorate.internal.messages.TimeoutNow;
import io.quorate.port.Outbound;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.raft.Refusal;
import io.quorate.raft.Role;
import io.quorate.raft.TransferOutcome;

/**
 * Transfers leadership to another voter (thesis §3.10). The leader accepts no commands until the
 * target has its whole log, then tells the target to start an election at once.
 *
 * <p>If the leader still leads after the shortest election timeout, or the target has been removed,
 * the transfer is aborted and the leader goes on, without a lease for the rest of the term. If the
 * caller did not name a target and the chosen one falls silent, another voter takes its place. Once
 * this member no longer leads, the outcome is known when another leader appears, at the latest
 * after the longest election timeout.
 */
final class LeadershipTransfer {
    private static final ReplicationProgress[] NOBODY = {};

    /** A peer that has not acknowledged a round of the last this many heartbeats is silent. */
    private static final int MISSED_HEARTBEATS_MAX = 2;

    private final RaftState state;
    private final LeaderLease lease;
    private final TimeoutNow message;
    private final long timeoutNs;
    private final long successionTimeoutNs;
    private final long retryNs;
    private final long silenceNsMax;
    private TransferOutcome outcome = TransferOutcome.ABORTED; // nothing under way
    private ReplicationProgress[] candidates = NOBODY;              // if the caller named no target
    private ReplicationProgress target;
    private long attempts;
    private long term;
    private boolean isRequestSent;
    private boolean hasSteppedDown;
    private long endsNs;
    private long sendDueNs;

    LeadershipTransfer(final RaftState state, final LeaderLease lease) {
        this.state = state;
        this.lease = lease;
        message = state.fromSelf(TimeoutNow.allocated());
        timeoutNs = state.config.electionTimeoutNsMin();
        successionTimeoutNs = state.config.electionTimeoutNsMax();
        retryNs = state.config.heartbeatNs();
        silenceNsMax = MISSED_HEARTBEATS_MAX * state.config.heartbeatNs();
    }

    /**
     * Starts to transfer leadership to member {@code id}, or to the best voter if that is 0.
     *
     * @param id the member that is to lead; 0 for the best one
     * @return the number of the attempt, from 1 on, or a {@link Refusal}
     */
    long begin(final int id, final ReplicationProgress[] peers) {
        if (isUnderWay()) {
            return Refusal.TRANSFER_IN_FLIGHT;
        }
        if (state.membership.isChanging(state.commitIndex())) {
            return Refusal.CHANGE_IN_FLIGHT;
        }
        final ReplicationProgress to = id == 0 ? bestTarget(peers) : votingPeer(id, peers);
        if (to == null) {
            return Refusal.NO_SUCCESSOR;
        }
        outcome = TransferOutcome.UNDER_WAY;
        target = to;
        candidates = id == 0 ? peers : NOBODY;
        term = state.term();
        endsNs = state.nowNs() + timeoutNs;
        sendDueNs = state.nowNs();
        isRequestSent = false;
        hasSteppedDown = false;
        return ++attempts;
    }

    private ReplicationProgress votingPeer(final int id, final ReplicationProgress[] peers) {
        for (final ReplicationProgress peer : peers) {
            if (peer.id == id && remainsVoter(peer)) {
                return peer;
            }
        }
        return null;
    }

    /** Whether a peer is a voter that can lead, and remains one if the members are changing. */
    private boolean remainsVoter(final ReplicationProgress peer) {
        final Configuration.Member member = state.configuration().member(peer.id);
        return member != null && member.after() == MemberRole.VOTER
                && !state.comparison.isSilenced(peer.id) && state.membership.quorum()
                        .includes(peer.slot);
    }

    /** The best healthy voter in contact that may start elections; null if there is none. */
    private ReplicationProgress bestTarget(final ReplicationProgress[] peers) {
        ReplicationProgress best = null;
        for (final ReplicationProgress peer : peers) {
            if (remainsVoter(peer)
                    && ElectionPriority.mayStartElection(state.configuration(), peer.id)
                    && !peer.isUnhealthy() && canCatchUp(peer)
                    && state.nowNs() - peer.contactNs() < timeoutNs
                    && (best == null || isBetter(peer, best))) {
                best = peer;
            }
        }
        return best;
    }

    /** Whether a peer lacks no entry that is damaged here. */
    private boolean canCatchUp(final ReplicationProgress peer) {
        return peer.agreedIndex() >= state.damage.logIndex();
    }

    /**
     * Returns whether {@code peer} is a better transfer target than the other peer. A responsive
     * peer beats a silent one; otherwise the longer log wins.
     */
    private boolean isBetter(final ReplicationProgress peer, final ReplicationProgress than) {
        return isSilent(peer) == isSilent(than) ? peer.matchIndex() > than.matchIndex()
                : isSilent(than);
    }

    private boolean isSilent(final ReplicationProgress peer) {
        return state.nowNs() - peer.contactNs() > silenceNsMax;
    }

    /** Whether this leader is transferring its leadership, and so accepts no commands. */
    boolean isUnderWay() {
        return outcome == TransferOutcome.UNDER_WAY && isStillLeading();
    }

    /** Whether a transfer is under way and has told its target to start an election. */
    boolean hasAskedTarget() {
        return isRequestSent && isUnderWay();
    }

    private boolean isStillLeading() {
        return state.role() == Role.LEADER && state.term() == term;
    }

    /** How many transfers were started. */
    long attempts() {
        return attempts;
    }

    /** The outcome of the newest transfer. */
    TransferOutcome outcome() {
        return outcome;
    }

    /** Ends a transfer that has timed out or succeeded. */
    void onTime(final long nowNs) {
        if (outcome != TransferOutcome.UNDER_WAY) {
            return;
        }
        if (isStillLeading()) {
            replaceUnfitTarget(nowNs);
            final boolean isOver = nowNs - endsNs >= 0 || !remainsVoter(target);
            outcome = isOver ? TransferOutcome.ABORTED : outcome;
        } else {
            awaitSuccessor(nowNs);
        }
    }

    /**
     * Chooses another target if this one is silent or cannot lead. The timeout runs on, as clients
     * are waiting.
     */
    private void replaceUnfitTarget(final long nowNs) {
        final boolean isUnfit = isSilent(target) || target.isUnhealthy() || !remainsVoter(target);
        final ReplicationProgress other = isUnfit ? bestTarget(candidates) : null;
        if (other != null && !isSilent(other)) {
            target = other;
            sendDueNs = nowNs;
        }
    }

    /**
     * Sets the transfer's outcome once this member has stepped down. It is {@code DONE} if the
     * target leads, or any other member if no target was named. It is {@code LOST} if the wrong
     * member leads, or none in time.
     */
    @SuppressWarnings("ReferenceEquality")       // identity is meant
    private void awaitSuccessor(final long nowNs) {
        if (!hasSteppedDown) {
            hasSteppedDown = true;
            endsNs = nowNs + successionTimeoutNs;
        }
        if (state.leaderId() != 0) {
            final boolean isDone = state.leaderId() == target.id
                    || candidates != NOBODY && state.leaderId() != state.id;
            outcome = isDone ? TransferOutcome.DONE : TransferOutcome.LOST;
        } else if (nowNs - endsNs >= 0) {
            outcome = TransferOutcome.LOST;
        }
    }

    int emit(final Outbound outbound) {
        final boolean isDue = isUnderWay() && state.nowNs() - sendDueNs >= 0
                && target.matchIndex() == state.lastIndex();
        if (!isDue) {
            return 0;
        }
        lease.giveUpLease();        // first: the target's election ignores promises
        message.term(term).lastIndex(state.lastIndex());
        if (!outbound.send(target.id, message)) {
            return 0;
        }
        isRequestSent = true;
        sendDueNs = state.nowNs() + retryNs;
        return 1;
    }

    /**
     * Returns when to call {@link #onTime} next: the transfer's deadline or {@code otherwiseNs},
     * whichever is earlier.
     */
    long nextDueNs(final long otherwiseNs) {
        return outcome == TransferOutcome.UNDER_WAY && endsNs - otherwiseNs < 0 ? endsNs
                : otherwiseNs;
    }
}
