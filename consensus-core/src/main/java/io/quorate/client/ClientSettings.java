package io.quorate.client;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/**
 * The settings of a client; times in nanoseconds.
 *
 * @param clusterId  the members' {@code cluster.id}
 * @param members    addresses by member id
 * @param window     how many commands may be unanswered
 * @param callNs     the time after which a call fails
 * @param responseNs the silence after which another member is asked
 * @param pauseNs    the delay of a retry
 * @param deadNsMin  how long a member is not asked after its first failure
 * @param deadNsMax  the same after many failures
 * @param retriesOverload  whether calls that an overloaded leader refuses are resent
 */
record ClientSettings(long clusterId, Map<Integer, String> members, int window, long callNs,
        long responseNs, long pauseNs, long deadNsMin, long deadNsMax, boolean retriesOverload) {
    ClientSettings {
        members = new TreeMap<>(members);
        require(!members.isEmpty(), "a client needs at least one member to ask; add one with"
                + " member(id, address)");
        require(window >= 1 && window <= 1 << 16, "window must be 1 to 65536, not " + window);
        require(callNs > 0 && responseNs > 0 && pauseNs > 0, "timeouts must be more than 0");
        require(deadNsMin > 0 && deadNsMax >= deadNsMin, "deadTimeout must be more than 0, and its"
                + " maximum must not be below its minimum: " + Duration.ofNanos(deadNsMin) + " to "
                + Duration.ofNanos(deadNsMax));
    }

    private static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
