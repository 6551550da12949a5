package io.quorate.internal.sim.checks;

import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.node.Health;
import io.quorate.node.NodeCounter;
import io.quorate.sim.Event;

/**
 * A leader hands over for the sake of its health only while it is unhealthy or has lately given
 * way, and not again before the quiet time has passed by its own clock. One that is stuck in
 * a call may try again sooner.
 */
final class UnhealthyLeaderHandoverChecker {
    private Health seen = Health.HEALTHY;
    private long counted;                                // hand-overs so far
    private long newestNs;                               // when the last began, by its own clock

    void afterCycle(final SimulatedNode node) {
        final long count = node.counters().get(NodeCounter.HAND_OVERS);
        final Health before = seen;
        seen = node.counters().health();
        if (count == counted) {
            return;
        }
        // A cycle that a slow call has interrupted is first seen after the stand-in's.
        final Health health = seen == Health.HEALTHY && node.isInCall() ? before : seen;
        node.sim().note(Event.HAND_OVER, node, health.name(), 0);
        if (health == Health.HEALTHY && !node.raft().stall().forbidsLeading()) {
            throw new RuleViolation("health gate: node {} transfers leadership although it is"
                    + " healthy", node.id());
        }
        final long quietNs = node.sim().health.quietNs();
        final long sinceNs = node.clock().nanoTime() - newestNs;
        if (count > 1 && !node.isInCall() && sinceNs < quietNs) {
            throw new RuleViolation("health gate: node {} transfers leadership again after {} us,"
                    + " but the minimum interval is {} us", node.id(), sinceNs / 1000,
                    quietNs / 1000);
        }
        counted = count;
        newestNs = node.cycleBeganNs();
    }
}
