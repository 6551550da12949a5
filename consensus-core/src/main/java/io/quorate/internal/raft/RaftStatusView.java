package io.quorate.internal.raft;

import io.quorate.raft.Role;
import java.util.List;

/** Reads a member's state for counters, metrics and explanations. It changes nothing. */
public final class RaftStatusView {
    private final Raft raft;
    private final RaftState state;

    RaftStatusView(final Raft raft) {
        this.raft = raft;
        state = raft.state;
    }

    /** The leader to send requests to; 0 if none is known, or its process has ended. */
    public int reachableLeader() {
        return state.role() == Role.FOLLOWER && raft.election.timer.isLeaderGone() ? 0
                : state.leaderId();
    }

    /** The first of the entries that a leader's have last replaced; 0 if none were. */
    public long droppedFrom() {
        return state.droppedFrom;
    }

    /** The last of those entries. */
    public long droppedTo() {
        return state.droppedTo;
    }

    /** The term of the log's last entry; 0 if there never was one. */
    public long lastTerm() {
        return state.log.lastTerm();
    }

    /** The term of the entry before the last; the last term if the log is empty. */
    public long termBeforeLast() {
        return state.log.termBeforeLast();
    }

    /**
     * Returns for how long this member still waits for all voters, although a quorum would elect
     * it, because some of that quorum may have lost entries; 0 if it does not.
     */
    public long waitAfterLossNs() {
        return state.leaderId() != 0 ? 0
                : raft.election.tally.afterLoss.waitLeftNs(raft.election.timer.leaderlessNs());
    }

    /** The last entry that a follower is known to have stored; 0 unless this member leads. */
    public long matchIndex(final int followerId) {
        if (state.role() == Role.LEADER) {
            for (final ReplicationProgress peer : raft.leader.tracker.peers()) {
                if (peer.id == followerId) {
                    return peer.matchIndex();
                }
            }
        }
        return 0;
    }

    /**
     * Returns how many followers fail this leader's health checks; 0 on a follower, or without
     * checks.
     */
    public int inactivePeers() {
        return raft.checks.inactive();
    }

    /**
     * Returns when this member last received a message from another leader; 0 if it never did. The
     * time is that of the receiving duty cycle.
     */
    public long leaderHeardNs() {
        return raft.election.timer.lastLeaderMessageNs();
    }

    /**
     * Returns when this member's failure detector last began to suspect a leader; 0 if it never
     * did. The member may wait for a while after that before it starts an election.
     */
    public long leaderSuspectedNs() {
        return raft.election.timer.suspectedNs();
    }

    /** How often this member has lost its leader, or its own leadership. */
    public long leaderLosses() {
        return raft.election.leaderLosses();
    }

    /** The newest of those losses; null if there was none. Allocates. */
    public LeaderLoss lastLeaderLoss() {
        return raft.election.lastLeaderLoss();
    }

    /** How many transfers of leadership this member has started. */
    public long transferAttempts() {
        return raft.leader.transfer.attempts();
    }

    /**
     * Returns how many replies this leader ignored because their sender has since reopened its
     * storage.
     */
    public long staleReplies() {
        return state.staleReplies;
    }

    /** A detailed status of this member; allocates. */
    public Standing standing() {
        final boolean isLeader = state.role() == Role.LEADER;
        return new Standing(state.id, state.role(), state.term(), state.leaderId(),
                new Standing.Positions(state.log.firstIndex(), state.lastIndex(),
                        state.durableIndex(), state.commitIndex()),
                new Standing.Member(state.membership.isVoter(), state.isDisplaced(),
                        state.isHardStateDurable(), raft.election.stickiness.promiseLeftNs(),
                        state.fitness(), raft.election.timer.deadlineNs() - state.nowNs()),
                state.leaderId() == 0 ? raft.election.tally.ballots() : List.of(),
                isLeader ? peers() : List.of(), rounds(isLeader), state.configuration(),
                state.isConfigurationCommitted(), raft.leader.reconfiguration.changeState());
    }

    private List<Standing.Peer> peers() {
        return List.of(raft.leader.tracker.peers()).stream().map(peer -> Standing.Peer.of(peer,
                state.membership.quorum().includes(peer.slot), state.nowNs())).toList();
    }

    private Standing.Rounds rounds(final boolean isLeader) {
        return isLeader ? new Standing.Rounds(raft.reads.lease.rounds.newest(),
                raft.reads.lease.confirmedRound(), raft.reads.leaseIndex())
                : new Standing.Rounds(0, 0, 0);
    }
}
