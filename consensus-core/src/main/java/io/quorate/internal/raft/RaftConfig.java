package io.quorate.internal.raft;

import static io.quorate.raft.Configuration.require;

import io.quorate.detector.Detection;
import io.quorate.raft.Configuration;
import java.util.List;

/**
 * The settings of a member. Times are nanoseconds.
 *
 * @param clusterId            the same for all members, different between clusters
 * @param self                 this member's id
 * @param configuration        the members until the log has a configuration; this one is not among
 *                             them if it is to join later
 * @param heartbeatNs          the longest interval between two messages of a leader; more than 0
 * @param electionTimeoutNsMin the shortest silence after which a leader is suspected; more than
 *                             {@code heartbeatNs}. Also how long votes are refused after a message
 *                             from a leader, and how long a leader leads without the
 *                             acknowledgement of a quorum
 * @param electionTimeoutNsMax the longest such silence; at least the shortest
 * @param promiseNs            how long followers promise a leader to vote for no other; 0 while
 *                             lease reads are off
 * @param windowMessages       the maximum number of messages with entries in flight to one peer; a
 *                             power of two
 * @param windowBytes          the maximum of bytes of entries in flight to one peer
 * @param maxUncommitted       the maximum number of uncommitted entries on a leader
 * @param seed                 the seed of all random numbers
 * @param leasePercent         the leader's lease as a percentage of the promise, 1 to 99: the rest
 *                             allows for clocks that run at different rates
 * @param preferenceHoldNs     how long a preferred member must have kept up before leadership is
 *                             transferred to it, and the shortest time between two attempts
 * @param detection            what makes this member suspect its leader and start an election
 * @param waitsForOrder        whether an empty member neither votes nor starts elections until an
 *                             operator orders the founding; see {@link BootstrapGuard}
 */
public record RaftConfig(long clusterId, int self, Configuration configuration,
        long heartbeatNs, long electionTimeoutNsMin, long electionTimeoutNsMax, long promiseNs,
        int windowMessages, int windowBytes, int maxUncommitted, long seed, int leasePercent,
        long preferenceHoldNs, Detection detection, boolean waitsForOrder) {
    private static final int LEASE_PERCENT = 90;
    private static final int ELECTION_SLOTS = 5;            // per shortest election timeout
    private static final long ELECTION_SLOT_NS_MAX = 20_000_000;
    private static final long PREFERENCE_HOLD_NS = 10_000_000_000L;

    /** Checks every range; the message of the exception names the value and its range. */
    public RaftConfig {
        require(self >= 1, "member ids must be 1 or more, not " + self);
        require(configuration.members().isEmpty()
                || configuration.members().stream().anyMatch(Configuration.Member::isVoter),
                "at least one member must be a voter: " + configuration);
        require(configuration.members().isEmpty() || configuration.members().stream()
                .anyMatch(member -> member.isVoter() && member.priority() > 0),
                "at least one voter must have a priority above 0: "
                        + configuration);
        require(heartbeatNs > 0, "heartbeat must be more than 0");
        require(electionTimeoutNsMin > heartbeatNs,
                "heartbeat must be shorter than the election timeout");
        require(electionTimeoutNsMax >= electionTimeoutNsMin,
                "the longest election timeout must not be below the shortest");
        require(promiseNs >= 0, "promise must not be negative");
        require(Integer.bitCount(windowMessages) == 1 && windowMessages > 0,
                "windowMessages must be a power of two, not " + windowMessages);
        require(windowBytes > 0, "windowBytes must be more than 0");
        require(maxUncommitted > 0, "maxUncommitted must be more than 0");
        require(leasePercent >= 1 && leasePercent <= 99,
                "leasePercent must be 1 to 99, not " + leasePercent);
        require(preferenceHoldNs > 0, "preferenceHoldNs must be more than 0");
    }

    /** Returns a copy with another failure detector or election schedule. */
    public RaftConfig with(final Detection other) {
        return new RaftConfig(clusterId, self, configuration, heartbeatNs, electionTimeoutNsMin,
                electionTimeoutNsMax, promiseNs, windowMessages, windowBytes, maxUncommitted, seed,
                leasePercent, preferenceHoldNs, other, waitsForOrder);
    }

    /** Returns a copy with another {@link #waitsForOrder}. */
    public RaftConfig waitingForOrder(final boolean waits) {
        return new RaftConfig(clusterId, self, configuration, heartbeatNs, electionTimeoutNsMin,
                electionTimeoutNsMax, promiseNs, windowMessages, windowBytes, maxUncommitted, seed,
                leasePercent, preferenceHoldNs, detection, waits);
    }

    /**
     * Settings with a window of 256 messages or 4 MiB, 65,536 uncommitted entries, no leases, and a
     * hold time of 10 s for a preferred member. Empty members found a cluster by themselves.
     */
    public static RaftConfig of(final long clusterId, final int self,
            final Configuration configuration, final long heartbeatNs,
            final long electionTimeoutNsMin, final long electionTimeoutNsMax, final long seed) {
        return new RaftConfig(clusterId, self, configuration, heartbeatNs, electionTimeoutNsMin,
                electionTimeoutNsMax, 0, 256, 4 << 20, 1 << 16, seed, LEASE_PERCENT,
                PREFERENCE_HOLD_NS, Detection.OF_THE_PAPER, false);
    }

    /** The settings of a member of a cluster whose voters have those ids. */
    public static RaftConfig of(final long clusterId, final int self,
            final List<Integer> voters, final long heartbeatNs, final long electionTimeoutNsMin,
            final long electionTimeoutNsMax, final long seed) {
        return of(clusterId, self, Configuration.ofVoters(voters), heartbeatNs,
                electionTimeoutNsMin, electionTimeoutNsMax, seed);
    }

    /**
     * Returns a copy with a lease promise of {@code ns} nanoseconds; more than 0 turns leases on.
     */
    public RaftConfig withPromise(final long ns) {
        return new RaftConfig(clusterId, self, configuration, heartbeatNs, electionTimeoutNsMin,
                electionTimeoutNsMax, ns, windowMessages, windowBytes, maxUncommitted, seed,
                leasePercent, preferenceHoldNs, detection, waitsForOrder);
    }

    /**
     * Returns a copy with other limits: {@code messages} and {@code bytes} in flight to one peer,
     * and {@code uncommitted} entries.
     */
    public RaftConfig withLimits(final int messages, final int bytes, final int uncommitted) {
        return new RaftConfig(clusterId, self, configuration, heartbeatNs, electionTimeoutNsMin,
                electionTimeoutNsMax, promiseNs, messages, bytes, uncommitted, seed, leasePercent,
                preferenceHoldNs, detection, waitsForOrder);
    }

    /**
     * A copy with another lease length, in percent of the promise, and preferred leader's hold
     * time.
     */
    public RaftConfig withLeading(final int percent, final long holdNs) {
        return new RaftConfig(clusterId, self, configuration, heartbeatNs, electionTimeoutNsMin,
                electionTimeoutNsMax, promiseNs, windowMessages, windowBytes, maxUncommitted, seed,
                percent, holdNs, detection, waitsForOrder);
    }

    /** How long a leader's lease lasts; 0 while lease reads are off. */
    long leaseNs() {
        return promiseNs / 100 * leasePercent;
    }

    /** The time in which an election on a local network surely ends. */
    long electionSlotNs() {
        return Math.min(ELECTION_SLOT_NS_MAX, electionTimeoutNsMin / ELECTION_SLOTS);
    }
}
