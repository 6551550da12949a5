package io.quorate.internal.sim.checks;

import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.raft.TransferOutcome;

/**
 * A leader that hands over goes on as before if that has led to nothing within the shortest
 * election timeout by its own clock (thesis §3.10): until then it takes no commands. If the
 * target is to vote no more, it does so with its next heartbeat at the latest.
 */
final class LeadershipTransferChecker {
    private long term;                                   // of what is under way; 0 for nothing
    private long number;                                 // of the transfer that is under way
    private long beganNs;                                // or later, by the node's own clock
    private int target;                                  // as asked for; 0 for the best there is
    private long askedFor;                               // the number of that transfer
    private boolean hasLeft;                             // the target, as a cycle ended
    private long leftNs;                                 // when that was first so

    /**
     * Records that a leader begins a transfer to member {@code to}, or to the best voter if that is
     * 0.
     */
    void onBegin(final SimulatedNode node, final int to) {
        target = to;
        askedFor = node.raft().status().transferAttempts();
        hasLeft = false;
    }

    void afterCycle(final SimulatedNode node) {
        final long boundNs = node.sim().cluster.electionNsMin();
        if (!isUnderWay(node)) {
            term = 0;
        } else if (isNew(node)) {
            term = node.raft().term();
            number = node.raft().status().transferAttempts();
            beganNs = node.clock().nanoTime();
        } else if (node.cycleBeganNs() - beganNs > boundNs) {
            throw new RuleViolation("transfer: node {} is still transferring leadership in term {},"
                    + " more than {} us after the transfer began", node.id(), term, boundNs / 1000);
        }
        final boolean isToEnd = isUnderWay(node) && target != 0
                && askedFor == node.raft().status().transferAttempts()
                && !isTargetStaying(node);
        if (isToEnd && !hasLeft) {
            leftNs = node.clock().nanoTime();
        } else if (isToEnd && node.cycleBeganNs() - leftNs > node.sim().cluster.heartbeatNs()) {
            throw new RuleViolation("transfer: node {} is still transferring leadership to node {},"
                    + " which will no longer be a voter", node.id(), target);
        }
        hasLeft = isToEnd;
    }

    private boolean isTargetStaying(final SimulatedNode node) {
        final Configuration.Member member = node.raft().configuration().member(target);
        return member != null && member.after() == MemberRole.VOTER;
    }

    /**
     * Returns whether a node is a leader that is transferring leadership. A leader that is no
     * longer a voter does not count.
     */
    private static boolean isUnderWay(final SimulatedNode node) {
        return node.isLeader()
                && node.raft().transferOutcome() == TransferOutcome.UNDER_WAY
                && NaiveQuorum.isVoter(node.raft().configuration(), node.id());
    }

    private boolean isNew(final SimulatedNode node) {
        return term != node.raft().term() || number != node.raft().status().transferAttempts();
    }
}
