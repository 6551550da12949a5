package io.quorate.internal.raft;

import io.quorate.internal.messages.ReadReply;
import io.quorate.raft.Role;

/**
 * Confirms linearizable reads without log entries. A read joins a number. Once that number is
 * {@link #confirmed}, a member that has applied {@link #readIndex} may answer the read. On the
 * leader, a number is a heartbeat round (thesis §6.4), on a follower, a request to the leader.
 *
 * <p>Numbers are valid until term, role or leader change, see {@link #epoch}: reads that still wait
 * must then be tried again. Only the node's thread may call this.
 */
public final class Reads {
    final LeaderLease lease;
    final ReadIndexRequester requester;
    private final RaftState state;
    private long epoch;
    private long confirmed;
    private long readIndex;
    private long currentAsOfNs;

    Reads(final RaftState state) {
        this.state = state;
        lease = new LeaderLease(Math.max(state.config.electionTimeoutNsMin(),
                state.config.promiseNs()), state.config.leaseNs());
        requester = new ReadIndexRequester(state);
    }

    /** Starts a new epoch after term, role or leader changed; earlier reads stay unconfirmed. */
    void onLeadershipChange() {
        epoch++;
        confirmed = 0;
        requester.cancel();
    }

    /** A number that rises whenever term, role or leader change. */
    public long epoch() {
        return epoch;
    }

    /**
     * Registers a read and returns its number. The read is confirmed once {@link #confirmed}
     * reaches that number.
     *
     * @param byLease whether the leader may answer by its lease; matters only on a follower
     * @return {@link Raft#NOT_LEADER} while no leader is known
     */
    public long join(final boolean byLease) {
        if (state.role() == Role.LEADER) {
            return lease.requestRound();
        }
        return state.role() == Role.FOLLOWER && state.leaderId() != 0 ? requester.join(byLease)
                : Raft.NOT_LEADER;
    }

    /**
     * Returns the highest confirmed read number; 0 before the first. All reads with that number or
     * a lower one are confirmed.
     */
    public long confirmed() {
        return confirmed;
    }

    /** Returns the index that must be applied before confirmed reads are answered. */
    public long readIndex() {
        return readIndex;
    }

    /**
     * Returns a local time at which {@link #readIndex} was known to cover all committed entries.
     * Valid only after a read was confirmed.
     */
    public long currentAsOfNs() {
        return currentAsOfNs;
    }

    /**
     * Confirms the reads whose heartbeat rounds a quorum has acknowledged. {@code index} becomes
     * their read index, and covers all entries committed so far.
     */
    void onRounds(final long index) {
        if (lease.confirmedRound() > confirmed) {
            confirmed = lease.confirmedRound();
            readIndex = index;
            currentAsOfNs = lease.rounds.sentNs(confirmed);
        }
    }

    /** Handles the leader's reply with a read index; true if it confirms the request in flight. */
    boolean onReadReply(final ReadReply reply) {
        final boolean isAnswered = requester.onReply(reply.number());
        if (isAnswered) {
            confirmed = reply.number();
            readIndex = reply.readIndex();
            currentAsOfNs = requester.sentNs();
        }
        return isAnswered;
    }

    /**
     * Returns whether this member is the leader and its lease holds at {@code nowNs}. If so, it may
     * answer reads as soon as it has applied {@link #leaseIndex}.
     *
     * @param nowNs read from the clock after the read arrived
     */
    public boolean holdsLease(final long nowNs) {
        return state.role() == Role.LEADER && lease.holdsLease(nowNs);
    }

    /**
     * Invalidates the lease until a new heartbeat round is acknowledged, as the clock has stood
     * still.
     */
    public void distrustClock() {
        lease.distrustClock();
    }

    /** Returns the index that must be applied before a read is answered by lease. */
    public long leaseIndex() {
        return lease.readIndex(state.commitIndex());
    }

    /**
     * The newest round of this term that a quorum has acknowledged; 0 on members that do not lead.
     */
    public long confirmedRound() {
        return state.role() == Role.LEADER ? lease.confirmedRound() : 0;
    }
}
