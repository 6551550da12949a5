package io.quorate.sim.checks;

import io.quorate.node.Health;
import io.quorate.node.HealthLimits;
import io.quorate.node.NodeCounter;
import io.quorate.sim.Event;
import io.quorate.sim.cluster.SimulatedNode;
import io.quorate.sim.cluster.SimulationContext;
import io.quorate.sim.settings.RunParameters;
import io.quorate.sim.settings.SeededRandom;

/**
 * A leader hands over for the sake of its health only while it is unhealthy, and not again before
 * the quiet time has passed by its own clock.
 */
public final class HandoverChecker {
    private final SimulationContext sim;
    private final InvariantChecker checks;
    private final long[] counted;                        // in the node's present life
    private final long[] newestNs;                       // or before, by the node's own clock

    HandoverChecker(final SimulationContext sim, final InvariantChecker checks) {
        this.sim = sim;
        this.checks = checks;
        counted = new long[sim.cluster.nodes() + 1];
        newestNs = new long[counted.length];
    }

    /** Draws the health limits of a run: none in some runs, tight ones in others. */
    public static HealthLimits draw(final SeededRandom random,
            final RunParameters.Cluster cluster) {
        if (random.chance(0.4)) {
            return HealthLimits.off();
        }
        return new HealthLimits(drawBound(random, cluster), drawBound(random, cluster),
                drawBound(random, cluster), random.between(0, cluster.electionNsMin()),
                cluster.electionNsMin() + random.between(1, 9 * cluster.electionNsMax()),
                1 + random.below(3));
    }

    private static long drawBound(final SeededRandom random, final RunParameters.Cluster cluster) {
        return random.chance(0.2) ? 0
                : random.logUniform(cluster.heartbeatNs(), 2 * cluster.electionNsMax());
    }

    public void onStart(final SimulatedNode node) {
        counted[node.id()] = 0;
    }

    public void afterCycle(final SimulatedNode node) {
        final long count = node.counters().get(NodeCounter.HAND_OVERS);
        if (count == counted[node.id()]) {
            return;
        }
        final Health health = node.counters().health();
        sim.note(Event.HAND_OVER, node, health.name(), 0, 0, 0, 0);
        if (health == Health.HEALTHY) {
            checks.fail("health gate: node {} hands over and is healthy", node.id());
        }
        final long quietNs = sim.health.quietNs();
        final long sinceNs = node.clock().nanoTime() - newestNs[node.id()];
        if (count > 1 && sinceNs < quietNs) {
            checks.fail("health gate: node {} hands over again after {} us, with {} us as the "
                    + "bound", node.id(), sinceNs / 1000, quietNs / 1000);
        }
        counted[node.id()] = count;
        newestNs[node.id()] = node.cycleBeganNs();
    }
}
