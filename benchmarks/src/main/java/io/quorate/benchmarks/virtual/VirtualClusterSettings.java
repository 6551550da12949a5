package io.quorate.benchmarks.virtual;

import io.quorate.detector.Detection;
import io.quorate.node.NodeConfig;
import io.quorate.results.election.ElectionModel;
import io.quorate.results.network.Network;
import java.util.concurrent.TimeUnit;

/**
 * A cluster in virtual time. Times are nanoseconds.
 *
 * @param nodes        members, 3 to 15
 * @param heartbeatNs  how often a leader is heard at least
 * @param timeoutNsMin the shortest election timeout
 * @param timeoutNsMax the longest
 * @param wire         delay of messages
 * @param seed         decides all chance
 * @param detection    the failure detector, and when a member starts an election
 */
public record VirtualClusterSettings(int nodes, long heartbeatNs, long timeoutNsMin,
        long timeoutNsMax, Wire wire, long seed, Detection detection) {
    /**
     * Delay of messages.
     *
     * @param delayNsMin  the shortest way between two members
     * @param delayNsMax  the longest
     * @param voteDelayNs what every vote's answer is held back by: a defect to be found
     * @param network     delays each message further, and repairs what it loses
     */
    public record Wire(long delayNsMin, long delayNsMax,
            long voteDelayNs, Network network) {
        /** A network with the same delay for all messages, and no loss. */
        public static Wire of(final double delayMs) {
            return of(delayMs, delayMs);
        }

        /** Returns a lossless network whose delays are random between the two bounds. */
        public static Wire of(final double delayMsMin, final double delayMsMax) {
            return new Wire(nanos(delayMsMin), nanos(delayMsMax), 0, Network.NONE);
        }

        /** A copy with a planted defect that delays votes. */
        public Wire holdingVotes(final double millis) {
            return new Wire(delayNsMin, delayNsMax, nanos(millis), network);
        }

        /** Returns a copy whose messages also cross that network. */
        public Wire over(final Network other) {
            return new Wire(delayNsMin, delayNsMax, voteDelayNs, other);
        }
    }

    public VirtualClusterSettings {
        if (nodes > 15 || nodes < 3) {
            throw new IllegalArgumentException("a cluster of " + nodes + " members cannot be"
                    + " simulated; nodes must be 3 to 15");
        }
    }

    /** Settings with Raft's own detector, the random election timeout. */
    public VirtualClusterSettings(final int nodes, final long heartbeatNs,
            final long timeoutNsMin, final long timeoutNsMax, final Wire wire,
            final long seed) {
        this(nodes, heartbeatNs, timeoutNsMin, timeoutNsMax, wire, seed,
                Detection.OF_THE_PAPER);
    }

    /**
     * The settings of the paper: a heartbeat of half the
     * shortest timeout.
     */
    public static VirtualClusterSettings of(final int nodes, final double timeoutMsMin,
            final double timeoutMsMax, final Wire wire) {
        return new VirtualClusterSettings(nodes, nanos(timeoutMsMin / 2), nanos(timeoutMsMin),
                nanos(timeoutMsMax), wire, 42);
    }

    /** The settings of members with that timing, whose messages cross that network. */
    public static VirtualClusterSettings of(final int nodes, final NodeConfig.Timing timing,
            final Network network) {
        return new VirtualClusterSettings(nodes, timing.heartbeatNs(),
                timing.electionTimeoutNsMin(), timing.electionTimeoutNsMax(),
                Wire.of(ElectionModel.LOOPBACK_MS).over(network), 42, timing.detection());
    }

    /** A copy with another heartbeat interval. */
    public VirtualClusterSettings heartbeatMs(final double heartbeatMs) {
        return new VirtualClusterSettings(nodes, nanos(heartbeatMs), timeoutNsMin,
                timeoutNsMax, wire, seed, detection);
    }

    /** A copy with another seed. */
    public VirtualClusterSettings seed(final long other) {
        return new VirtualClusterSettings(nodes, heartbeatNs, timeoutNsMin, timeoutNsMax,
                wire, other, detection);
    }

    /** A copy with another failure detector or schedule of elections. */
    public VirtualClusterSettings detection(final Detection other) {
        return new VirtualClusterSettings(nodes, heartbeatNs, timeoutNsMin, timeoutNsMax,
                wire, seed, other);
    }

    /** Returns the longest way between two members if nothing is lost. */
    long oneWayNsMax() {
        return wire.delayNsMax() + wire.network().longestRoundTripNs(nodes) / 2;
    }

    public static long nanos(final double millis) {
        return Math.round(millis * TimeUnit.MILLISECONDS.toNanos(1));
    }
}
