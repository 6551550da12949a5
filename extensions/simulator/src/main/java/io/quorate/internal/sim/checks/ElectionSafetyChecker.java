package io.quorate.internal.sim.checks;

import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.events.RuleViolation;
import java.util.HashMap;
import java.util.Map;

/** I1: at most one leader in a term. I2: a leader never removes entries from its log (§5.2). */
final class ElectionSafetyChecker {
    private final Map<Long, Integer> leaders = new HashMap<>();   // asked by term, never walked

    /**
     * Records that a node leads a term, as its role or a message shows; returns whether that is
     * new.
     */
    boolean isNewLeader(final SimulatedNode node, final long term) {
        final Integer leader = leaders.putIfAbsent(term, node.id());
        if (leader != null && leader != node.id()) {
            throw new RuleViolation("I1 election safety: node {} and node {} both lead in term {}",
                    leader, node.id(), term);
        }
        return leader == null;
    }

    void onTruncate(final SimulatedNode node, final long index) {
        if (node.isLeader()) {
            throw new RuleViolation("I2 leader append-only: node {} is the leader but removes"
                    + " entries from {} on", node.id(), index);
        }
    }

    long leaders() {
        return leaders.size();
    }
}
