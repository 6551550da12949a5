package io.quorate.internal.raft;

/**
 * Tracks what acknowledged heartbeat rounds prove. A round that a quorum has acknowledged proves
 * that this member led when the round was sent, which confirms the reads that had arrived by then
 * (thesis §6.4). If followers give promises, it also proves that no other member can lead for a
 * while after that: the lease (§6.4.1).
 * <pre>
 *   leader    round sent |------------ lease: shorter than the promise ----|
 *   follower     received   |----------- promise, by its own clock ----------| may vote again
 * </pre>
 * The lease counts from the sending, so delays on the network do not matter.
 */
final class LeaderLease {
    /** Rounds that serve only reads wait while so many are unconfirmed. */
    static final int ROUNDS_IN_FLIGHT_MAX = 4;
    /**
     * How long such a round waits if the previous one is still unconfirmed. If rounds take less
     * time than this, the reads that arrive meanwhile share the next one.
     */
    static final long ROUND_SPACING_NS = 250_000;

    final HeartbeatSendTimes rounds;
    private final long leaseNs;
    private long firstIndex;
    private long requestedRound;
    private long confirmedRound;
    private long leaseRound;                       // the newest round that the lease can count from
    private long firstLeaseRound;                  // earlier rounds do not count for the lease
    private boolean isLeaseGivenUp;

    /**
     * Creates the state for a member that does not lead yet.
     *
     * @param spanNs  how long the confirmation of a round is of use
     * @param leaseNs how long a lease lasts; 0 for no leases
     */
    LeaderLease(final long spanNs, final long leaseNs) {
        rounds = new HeartbeatSendTimes(spanNs);
        this.leaseNs = leaseNs;
    }

    /** Resets the rounds and the lease for a new term, whose first entry is at {@code index}. */
    void begin(final long index) {
        firstIndex = index;
        rounds.clear();
        requestedRound = 0;
        confirmedRound = 0;
        leaseRound = 0;
        firstLeaseRound = 1;
        isLeaseGivenUp = false;
    }

    /**
     * Returns the index that a read must wait for. It also covers all commits of earlier leaders
     * (§8).
     */
    long readIndex(final long commitIndex) {
        return Math.max(commitIndex, firstIndex);
    }

    /** Requests a heartbeat round, not yet sent, to confirm a new read; returns its number. */
    long requestRound() {
        requestedRound = rounds.newest() + 1;
        return requestedRound;
    }

    /** Whether reads are waiting for a new heartbeat round, and that round may begin now. */
    boolean isRoundDue(final long nowNs) {
        final long underWay = rounds.newest() - confirmedRound;
        return requestedRound > rounds.newest() && (underWay == 0 || underWay < ROUNDS_IN_FLIGHT_MAX
                && nowNs - rounds.newestNs() >= ROUND_SPACING_NS);
    }

    /**
     * Records that a quorum has acknowledged all heartbeat rounds up to {@code round}.
     *
     * @param isSettled whether the newest configuration is committed; if not, another quorum may
     *                  elect a leader, so there is no lease
     */
    void onQuorumReached(final long round, final boolean isSettled) {
        final long known = Math.min(round, rounds.newest());
        if (rounds.isRemembered(known)) {
            confirmedRound = Math.max(confirmedRound, known);
        }
        leaseRound = isSettled ? known : 0;
    }

    /** The newest round that a quorum has acknowledged; 0 before the first. */
    long confirmedRound() {
        return confirmedRound;
    }

    /**
     * Whether the lease holds at {@code nowNs} by this leader's clock, so that no other member can
     * lead.
     */
    boolean holdsLease(final long nowNs) {
        return !isLeaseGivenUp && leaseRound >= firstLeaseRound && rounds.isRemembered(leaseRound)
                && nowNs - rounds.sentNs(leaseRound) < leaseNs;
    }

    /**
     * Gives up the lease for the rest of the term. Call it for a leadership transfer, whose
     * election ignores lease promises.
     */
    void giveUpLease() {
        isLeaseGivenUp = true;
    }

    /**
     * Suspends the lease until a new heartbeat round is acknowledged. Call it when the clock has
     * stood still, as the lease may then have expired unnoticed.
     */
    void distrustClock() {
        firstLeaseRound = rounds.newest() + 1;
    }
}
