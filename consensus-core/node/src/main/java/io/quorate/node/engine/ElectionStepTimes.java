package io.quorate.node.engine;

import io.quorate.node.NodeCounter;
import io.quorate.node.status.CounterValues;
import io.quorate.raft.Raft;
import io.quorate.raft.Role;
import java.util.Map;

/**
 * Publishes when this member's newest election reached each of its steps, so that another process
 * can tell where the time of a failover went.
 */
final class ElectionStepTimes {
    private static final Map<Role, NodeCounter> STEPS = Map.of(
            Role.PRE_CANDIDATE, NodeCounter.SUSPECTED_NS,
            Role.CANDIDATE, NodeCounter.STOOD_NS,
            Role.LEADER, NodeCounter.ELECTED_NS);

    private final CounterValues counters;
    private Role role = Role.FOLLOWER;
    private boolean isEstablished = true;
    private long firstIndex;             // of the newest election's own entries, or a little later

    ElectionStepTimes(final CounterValues counters) {
        this.counters = counters;
    }

    /**
     * Publishes the time {@code nowNs} if this member has just become pre-candidate, candidate or
     * leader, or has made its first commit as leader.
     */
    void publish(final Raft raft, final long nowNs) {
        if (raft.role() != role) {
            role = raft.role();
            isEstablished = role != Role.LEADER;
            firstIndex = raft.lastIndex();
            if (role != Role.FOLLOWER) {
                counters.set(STEPS.get(role), nowNs);
            }
        }
        if (!isEstablished && raft.commitIndex() >= firstIndex) {
            isEstablished = true;
            counters.set(NodeCounter.ESTABLISHED_NS, nowNs);
        }
    }
}
