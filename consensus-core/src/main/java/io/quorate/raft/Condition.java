package io.quorate.raft;

import io.quorate.Internal;
import java.util.List;

/**
 * The health of a member, in both directions: the node reports how healthy this member is, and
 * reads what this member knows of its cluster. Health alone ends neither a leadership nor an
 * election.
 */
@Internal
public final class Condition {
    private final RaftParts parts;
    private final RaftState state;
    private boolean isLeaderDegraded;

    Condition(final RaftParts parts) {
        this.parts = parts;
        state = parts.state;
    }

    /** The node reports whether this member is healthy enough to lead. */
    public void judge(final Fitness judged) {
        state.fitness(judged);
    }

    /** The newest report to {@link #judge}. */
    public Fitness fitness() {
        return state.fitness();
    }

    /**
     * The process of another member has ended, as its host reports. Call it after the messages of
     * the cycle, and again in each cycle until the process is back: a message that was still under
     * way makes the member count as alive again.
     */
    public void onConnectionLost(final int memberId) {
        if (state.role() == Role.LEADER) {
            parts.followerChecks.onConnectionLost(memberId);
        } else if (state.role() == Role.FOLLOWER && state.leaderId() == memberId) {
            parts.electionTimer.onConnectionLost();
        }
    }

    /** The leader to send requests to; 0 if none is known, or its process has ended. */
    public int reachableLeader() {
        return state.role() == Role.FOLLOWER && parts.electionTimer.isLeaderGone() ? 0
                : state.leaderId();
    }

    /** The leader reports whether a voter is silent or behind. */
    void onLeaderDegraded(final boolean isDegraded) {
        isLeaderDegraded = isDegraded;
    }

    /**
     * Whether a voter has been silent for the shortest election timeout, or lacks entries that were
     * committed that long ago. Followers return what their leader reported last.
     */
    public boolean isDegraded() {
        return state.role() == Role.LEADER ? parts.leader.tracker().isDegraded()
                : isLeaderDegraded;
    }

    /** The last entry that a follower is known to have stored; 0 unless this member leads. */
    public long matchIndex(final int followerId) {
        if (state.role() == Role.LEADER) {
            for (final ReplicationProgress peer : parts.leader.tracker().peers()) {
                if (peer.id == followerId) {
                    return peer.matchIndex();
                }
            }
        }
        return 0;
    }

    /** Followers that fail this leader's health checks; 0 on a follower, or without checks. */
    public int inactivePeers() {
        return state.role() == Role.LEADER ? parts.followerChecks.inactive() : 0;
    }

    /**
     * When this member last received a message from a leader other than itself, as the start of
     * that duty cycle; 0 if it never did. The time stays while there is no leader.
     */
    public long leaderHeardNs() {
        return parts.electionTimer.lastLeaderMessageNs();
    }

    /**
     * The member whose log this one has heard of; 0 if there is none.
     *
     * @deprecated use {@link ClusterFounding#logHolder}
     */
    @Deprecated
    public int memberWithLog() {
        return parts.bootstrap.logHolder();
    }

    /** Starts the timeout of a transfer that has just begun at this time, not in the next cycle. */
    public void startTransferTimer(final long nowNs) {
        parts.transfer.onTime(nowNs);
    }

    /** How many transfers of leadership this member has started. */
    public long transferAttempts() {
        return parts.transfer.attempts();
    }

    /** Replies that this leader ignored, as their sender has opened its storage again since. */
    public long staleReplies() {
        return parts.leader.staleReplies();
    }

    /** A detailed status of this member; allocates. */
    public Standing standing() {
        final boolean isLeader = state.role() == Role.LEADER;
        return new Standing(state.id(), state.role(), state.term(), state.leaderId(),
                new Standing.Positions(state.log().firstIndex(), state.lastIndex(),
                        state.durableIndex(), state.commitIndex()),
                new Standing.Member(state.membership().isVoter(), state.isDisplaced(),
                        state.isHardStateDurable(), parts.votes.promiseLeftNs(state.nowNs()),
                        fitness(), parts.electionTimer.deadlineNs() - state.nowNs()),
                state.leaderId() == 0 ? parts.candidate.ballots() : List.of(),
                isLeader ? peers() : List.of(), rounds(isLeader), state.configuration(),
                state.isConfigurationCommitted(), parts.leader.reconfiguration().changeState());
    }

    private List<Standing.Peer> peers() {
        return List.of(parts.leader.tracker().peers()).stream().map(peer -> Standing.Peer.of(peer,
                state.membership().quorum().includes(peer.slot), state.nowNs())).toList();
    }

    private Standing.Rounds rounds(final boolean isLeader) {
        return isLeader ? new Standing.Rounds(parts.lease.rounds().newest(),
                parts.lease.confirmedRound(), parts.reads.leaseIndex())
                : new Standing.Rounds(0, 0, 0);
    }
}
