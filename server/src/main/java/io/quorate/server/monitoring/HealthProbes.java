package io.quorate.server.monitoring;

import io.quorate.kv.KeyValue;
import io.quorate.node.Outcome;
import io.quorate.node.RaftNode;
import io.quorate.node.ReadLevel;
import io.quorate.node.Submitter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Tells whether a member is live and ready, from any thread and without waiting for it. */
final class HealthProbes {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final List<RaftNode> groups;
    private final long electionTimeoutNs;
    private volatile boolean hasCaughtUp;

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

    /**
     * Returns why the member is not ready; empty if it is live, and each group has a leader and has
     * caught up since its start.
     */
    Optional<String> whyNotReady() {
        return whyNotLive().or(() -> {
            if (groups.stream().anyMatch(group -> group.leaderId() == 0)) {
                return Optional.of("no leader is known");
            }
            return hasCaughtUp ? Optional.empty()
                    : Optional.of("the member has not caught up since it started");
        });
    }

    /**
     * Waits until each group has caught up with its leader, or has stopped. It uses a linearizable
     * read, because a follower's own commit index may be far behind the leader's.
     */
    void awaitCatchUp() {
        hasCaughtUp = groups.stream().allMatch(HealthProbes::isReadAnswered);
    }

    private static boolean isReadAnswered(final RaftNode group) {
        final DirectBuffer query = new UnsafeBuffer(KeyValue.get("ready"));
        final boolean[] isAnswered = {false};
        try (Submitter reads = group.submitter(1)) {
            while (!isAnswered[0] && group.isRunning()) {
                if (reads.unanswered() == 0 && group.leaderId() != 0) {
                    reads.read(ReadLevel.LINEARIZABLE, 0, query, 0, query.capacity());
                }
                LockSupport.parkNanos(POLL_NS);
                reads.poll(answer -> isAnswered[0] = answer.outcome() == Outcome.ANSWERED, 1);
            }
        }
        return isAnswered[0];
    }
}
