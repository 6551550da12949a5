package io.quorate.benchmarks.virtual;

import io.quorate.detector.Detection;
import io.quorate.results.network.Network;
import java.util.concurrent.TimeUnit;

/**
 * A cluster in virtual time. Times are nanoseconds.
 *
 * @param nodes        members, 1 to 15
 * @param dead         followers that are down throughout; a majority must be left without them and
 *                     the leader
 * @param heartbeatNs  how often a leader is heard at least
 * @param timeoutNsMin the shortest election timeout
 * @param timeoutNsMax the longest
 * @param wire         loss and delay of messages
 * @param isUnequal    whether the survivors' logs end at different indexes, so that not all of them
 *                     can be elected
 * @param seed         decides all chance
 * @param detection    the failure detector, and when a member starts an election
 */
public record VirtualClusterSettings(int nodes, int dead, long heartbeatNs, long timeoutNsMin,
        long timeoutNsMax, Wire wire, boolean isUnequal, long seed, Detection detection) {

    /**
     * Loss and delay of messages.
     *
     * @param delayNsMin  the shortest way between two members
     * @param delayNsMax  the longest
     * @param loss        the probability that a message is lost
     * @param slowness    by how much longer what members of odd number say is under way
     * @param drift       by what share the first member's clock is slow and the last one's fast
     * @param voteDelayNs what every vote's answer is held back by: a defect to be found
     * @param network     delays each message further, and repairs what it loses
     */
    public record Wire(long delayNsMin, long delayNsMax, double loss, double slowness,
            double drift, long voteDelayNs, Network network) {
        /** A network with the same delay for all messages, and no loss. */
        public static Wire of(final double delayMs) {
            return of(delayMs, delayMs);
        }

        /** Returns a lossless network whose delays are random between the two bounds. */
        public static Wire of(final double delayMsMin, final double delayMsMax) {
            return new Wire(nanos(delayMsMin), nanos(delayMsMax), 0, 1, 0, 0, Network.NONE);
        }

        /** A copy that loses that share of the messages. */
        public Wire losing(final double share) {
            return new Wire(delayNsMin, delayNsMax, share, slowness, drift, voteDelayNs, network);
        }

        /** Returns a copy that is slower in one direction by the factor {@code times}. */
        public Wire uneven(final double times) {
            return new Wire(delayNsMin, delayNsMax, loss, times, drift, voteDelayNs, network);
        }

        /** A copy whose clocks drift apart by that share. */
        public Wire drifting(final double share) {
            return new Wire(delayNsMin, delayNsMax, loss, slowness, share, voteDelayNs, network);
        }

        /** A copy with a planted defect that delays votes. */
        public Wire holdingVotes(final double millis) {
            return new Wire(delayNsMin, delayNsMax, loss, slowness, drift, nanos(millis), network);
        }

        /** Returns a copy whose messages also cross that network. */
        public Wire over(final Network other) {
            return new Wire(delayNsMin, delayNsMax, loss, slowness, drift, voteDelayNs, other);
        }
    }

    public VirtualClusterSettings {
        if (nodes < 1 || nodes > 15 || dead < 0 || nodes - dead - 1 < nodes / 2 + 1) {
            throw new IllegalArgumentException("a cluster of " + nodes + " members with " + dead
                    + " down has no majority once its leader fails");
        }
    }

    /** Settings with Raft's own detector, the random election timeout. */
    public VirtualClusterSettings(final int nodes, final int dead, final long heartbeatNs,
            final long timeoutNsMin, final long timeoutNsMax, final Wire wire,
            final boolean isUnequal, final long seed) {
        this(nodes, dead, heartbeatNs, timeoutNsMin, timeoutNsMax, wire, isUnequal, seed,
                Detection.OF_THE_PAPER);
    }

    /**
     * The settings of the paper: all members alive with equal logs, and a heartbeat of half the
     * shortest timeout.
     */
    public static VirtualClusterSettings of(final int nodes, final double timeoutMsMin,
            final double timeoutMsMax, final Wire wire) {
        return new VirtualClusterSettings(nodes, 0, nanos(timeoutMsMin / 2), nanos(timeoutMsMin),
                nanos(timeoutMsMax), wire, false, 42);
    }

    /** A copy with another heartbeat interval. */
    public VirtualClusterSettings heartbeatMs(final double heartbeatMs) {
        return new VirtualClusterSettings(nodes, dead, nanos(heartbeatMs), timeoutNsMin,
                timeoutNsMax, wire, isUnequal, seed, detection);
    }

    /** A copy in which that many followers are down. */
    public VirtualClusterSettings dead(final int followers) {
        return new VirtualClusterSettings(nodes, followers, heartbeatNs, timeoutNsMin, timeoutNsMax,
                wire, isUnequal, seed, detection);
    }

    /** A copy whose logs have different lengths. */
    public VirtualClusterSettings unequal() {
        return new VirtualClusterSettings(nodes, dead, heartbeatNs, timeoutNsMin, timeoutNsMax,
                wire, true, seed, detection);
    }

    /** A copy with another seed. */
    public VirtualClusterSettings seed(final long other) {
        return new VirtualClusterSettings(nodes, dead, heartbeatNs, timeoutNsMin, timeoutNsMax,
                wire, isUnequal, other, detection);
    }

    /** A copy with another failure detector or schedule of elections. */
    public VirtualClusterSettings detection(final Detection other) {
        return new VirtualClusterSettings(nodes, dead, heartbeatNs, timeoutNsMin, timeoutNsMax,
                wire, isUnequal, seed, other);
    }

    /** Returns the longest way between two members if nothing is lost. */
    long oneWayNsMax() {
        return wire.delayNsMax() + wire.network().longestRoundTripNs(nodes) / 2;
    }

    public static long nanos(final double millis) {
        return Math.round(millis * TimeUnit.MILLISECONDS.toNanos(1));
    }
}
