package io.quorate.server.monitoring;

import io.quorate.node.RaftNode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Tells whether a member is live and ready, from any thread and without waiting for it. */
final class HealthProbes {
    private final List<RaftNode> groups;
    private final long electionTimeoutNs;

    HealthProbes(final List<RaftNode> groups, final long electionTimeoutNs) {
        this.groups = groups;
        this.electionTimeoutNs = electionTimeoutNs;
    }

    /** How long ago the group began a duty cycle. */
    static long cycleAgeNs(final RaftNode group) {
        final long cycleNs = group.lastCycleNs();
        return System.nanoTime() - cycleNs;
    }

    /**
     * Returns why the member is not live; empty if the loop of each group has run within the
     * election timeout.
     */
    Optional<String> whyNotLive() {
        if (!groups.stream().allMatch(RaftNode::isRunning)) {
            return Optional.of("the member has stopped");
        }
        final long ageNs = groups.stream().mapToLong(HealthProbes::cycleAgeNs).max().orElseThrow();
        return ageNs <= electionTimeoutNs ? Optional.empty() : Optional.of("the member's loop has"
                + " not run for " + TimeUnit.NANOSECONDS.toMillis(ageNs) + " ms");
    }

    /** Returns why the member is not ready; empty if each of its groups is. */
    Optional<String> whyNotReady() {
        return groups.stream().flatMap(group -> group.whyNotReady().stream()).findFirst();
    }
}
