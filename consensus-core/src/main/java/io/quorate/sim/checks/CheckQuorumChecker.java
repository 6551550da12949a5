package io.quorate.sim.checks;

import io.quorate.sim.cluster.SimulatedNode;
import io.quorate.sim.cluster.SimulationContext;
import io.quorate.sim.settings.RunParameters;
import java.util.Arrays;

/**
 * Checks that a leader without contact with a quorum steps down within the shortest election
 * timeout, by its own clock (thesis §6.2).
 */
final class CheckQuorumChecker {
    private final InvariantChecker checks;
    private final long boundNs;
    private final long[][] heardNs;              // by leader, by peer: when, by the leader's clock

    CheckQuorumChecker(final SimulationContext sim, final InvariantChecker checks) {
        this.checks = checks;
        final RunParameters.Cluster cluster = sim.cluster;
        boundNs = cluster.electionNsMin();
        heardNs = new long[cluster.nodes() + 1][cluster.nodes() + 1];
    }

    /**
     * Records that a newly elected leader has contact with a quorum, whose votes it has just
     * received.
     */
    void onLeader(final SimulatedNode node) {
        Arrays.fill(heardNs[node.id()], node.clock().nanoTime());
    }

    public void onReceived(final SimulatedNode node, final int from) {
        heardNs[node.id()][from] = node.clock().nanoTime();
    }

    public void afterCycle(final SimulatedNode node) {
        if (!node.isLeader()) {
            return;
        }
        final long nowNs = node.cycleBeganNs();
        heardNs[node.id()][node.id()] = nowNs;
        final long[] heard = heardNs[node.id()];
        if (!NaiveQuorum.areReached(node.raft().configuration(), id -> nowNs
                - heard[id] <= boundNs)) {
            checks.fail("check-quorum: node {} still leads in term {}, and it is more than {} us "
                    + "since a quorum of {} spoke to it", node.id(), node.raft().term(),
                    boundNs / 1000, node.raft().configuration());
        }
    }
}
