package io.quorate.internal.sim.checks;

import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.events.RuleViolation;
import java.util.Arrays;

/**
 * Checks that a leader without contact with a quorum steps down within the shortest election
 * timeout, by its own clock (thesis §6.2).
 */
final class CheckQuorumChecker {
    private final long[] heardNs;                        // by peer: when, by this process's clock

    CheckQuorumChecker(final int nodes) {
        heardNs = new long[nodes + 1];
    }

    /** Records that a new leader has contact with a quorum, whose votes it has just received. */
    void onLeader(final SimulatedNode node) {
        Arrays.fill(heardNs, node.clock().nanoTime());
    }

    void onReceived(final SimulatedNode node, final int from) {
        heardNs[from] = node.clock().nanoTime();
    }

    void afterCycle(final SimulatedNode node) {
        final long boundNs = node.sim().cluster.electionNsMin();
        if (node.isLeader() && !NaiveQuorum.areReached(node.raft().configuration(),
                id -> id == node.id() || node.cycleBeganNs() - heardNs[id] <= boundNs)) {
            throw new RuleViolation("check-quorum: node {} still leads in term {}, although for"
                    + " more than {} us it has not heard from a quorum of {}", node.id(),
                    node.raft().term(), boundNs / 1000, node.raft().configuration());
        }
    }
}
