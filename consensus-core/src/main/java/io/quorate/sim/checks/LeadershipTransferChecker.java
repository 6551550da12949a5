package io.quorate.sim.checks;

import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.raft.TransferOutcome;
import io.quorate.sim.cluster.SimulatedNode;
import io.quorate.sim.cluster.SimulationContext;

/**
 * A leader that hands over goes on as before if that has led to nothing within the shortest
 * election timeout by its own clock (thesis §3.10): until then it takes no commands. If the
 * target is to vote no more, it does so with its next heartbeat at the latest.
 */
final class LeadershipTransferChecker {
    private final InvariantChecker checks;
    private final long boundNs;
    private final long[] terms;                          // of what is under way; 0 for nothing
    private final long[] numbers;                        // of the transfer that is under way
    private final long[] beganNs;                        // or later, by the node's own clock
    private final int[] targets;                         // as asked for; 0 for the best there is
    private final long[] askedFor;                       // the number of that transfer
    private final boolean[] hasLeft;                     // the target, as a cycle ended
    private final long[] leftNs;                         // when that was first so
    private final long heartbeatNs;

    LeadershipTransferChecker(final SimulationContext sim, final InvariantChecker checks) {
        this.checks = checks;
        boundNs = sim.cluster.electionNsMin();
        terms = new long[sim.cluster.nodes() + 1];
        numbers = new long[terms.length];
        beganNs = new long[terms.length];
        targets = new int[terms.length];
        askedFor = new long[terms.length];
        hasLeft = new boolean[terms.length];
        leftNs = new long[terms.length];
        heartbeatNs = sim.cluster.heartbeatNs();
    }

    /**
     * Records that a leader begins a transfer to member {@code to}, or to the best voter if that is
     * 0.
     */
    void onBegin(final SimulatedNode node, final int to) {
        targets[node.id()] = to;
        askedFor[node.id()] = node.raft().status().transferAttempts();
        hasLeft[node.id()] = false;
    }

    public void onStart(final SimulatedNode node) {
        terms[node.id()] = 0;
        targets[node.id()] = 0;
    }

    public void afterCycle(final SimulatedNode node) {
        final int id = node.id();
        if (!isUnderWay(node)) {
            terms[id] = 0;
        } else if (isNew(node)) {
            terms[id] = node.raft().term();
            numbers[id] = node.raft().status().transferAttempts();
            beganNs[id] = node.clock().nanoTime();
        } else if (node.cycleBeganNs() - beganNs[id] > boundNs) {
            checks.fail("transfer: node {} still hands over in term {}, more than {} us after it "
                    + "began to", id, terms[id], boundNs / 1000);
        }
        final boolean isToEnd = isUnderWay(node) && targets[id] != 0
                && askedFor[id] == node.raft().status().transferAttempts()
                && !isStaying(node, targets[id]);
        if (isToEnd && !hasLeft[id]) {
            leftNs[id] = node.clock().nanoTime();
        } else if (isToEnd && node.cycleBeganNs() - leftNs[id] > heartbeatNs) {
            checks.fail("transfer: node {} still hands over to node {}, which is to vote no more",
                    id, targets[id]);
        }
        hasLeft[id] = isToEnd;
    }

    private static boolean isStaying(final SimulatedNode node, final int target) {
        final Configuration.Member member = node.raft().configuration().member(target);
        return member != null && member.after() == MemberRole.VOTER;
    }

    /**
     * Whether a node is transferring leadership. A leader that is no longer a voter does not count,
     * as it may retry at once after a failure.
     */
    private static boolean isUnderWay(final SimulatedNode node) {
        return node.isLeader()
                && node.raft().transferOutcome() == TransferOutcome.UNDER_WAY
                && NaiveQuorum.isVoter(node.raft().configuration(), node.id());
    }

    private boolean isNew(final SimulatedNode node) {
        return terms[node.id()] != node.raft().term()
                || numbers[node.id()] != node.raft().status().transferAttempts();
    }
}
