package io.quorate.internal.sim.liveness;

import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.internal.sim.faults.SlowRestores;
import io.quorate.node.ChangeAnswer;
import io.quorate.node.NodeCounter;
import io.quorate.raft.ChangeState;
import io.quorate.raft.Configuration;
import io.quorate.raft.MembershipChange;
import io.quorate.sim.Fault;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Checks that a slow restore of a snapshot aborts no change of members. After the faults have
 * ended, it removes a member, lets it fall behind and adds it again.
 */
final class SlowRestoreChecker {
    private static final int ATTEMPTS = 20;

    private final SimulationContext sim;
    private final SlowRestores slowRestores;
    private final LivenessChecker liveness;
    private final long timeoutNs;

    SlowRestoreChecker(final SimulationContext sim, final SlowRestores slowRestores,
            final LivenessChecker liveness) {
        this.sim = sim;
        this.slowRestores = slowRestores;
        this.liveness = liveness;
        timeoutNs = sim.cluster.electionNsMax();
    }

    /** Runs the slow restore scenario, unless this run lacks that fault or has membership churn. */
    void run() {
        if (!sim.has(Fault.SLOW_RESTORE) || sim.nodes.size() == 1 || sim.isChurning) {
            return;
        }
        final Configuration all = sim.node(1).raft().configuration();
        final SimulatedNode member = sim.node(all.members().stream()
                .min(Comparator.comparingInt(Configuration.Member::priority)).orElseThrow().id());
        final List<SimulatedNode> others = sim.nodes.stream().filter(n -> n != member).toList();
        change(others, member, MembershipChange.of(all, 0).remove(member.id()));
        sim.time.runFor(2 * timeoutNs);                    // the leader sends it no more
        liveness.goesOn(others);
        others.forEach(node -> node.agent().takeSnapshot());
        sim.time.runFor(2 * timeoutNs);
        slowRestores.choose(member);
        change(others, member, MembershipChange.of(all, 0));
        slowRestores.choose(null);
        liveness.goesOn(sim.nodes);
    }

    /** Repeats a change of members until it is done, as the leader may still change. */
    private void change(final List<SimulatedNode> members, final SimulatedNode member,
            final MembershipChange wanted) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            final SimulatedNode leader = liveness.awaitLeader(members);
            final CompletableFuture<ChangeAnswer> answer = leader.change(
                    new MembershipChange(leader.agent().membership().index(), wanted.members()));
            liveness.await("a membership change to finish",
                    LivenessChecker.GRACE_TIMEOUTS
                            + (int) (SlowRestores.RESTORE_NS_MAX / timeoutNs),
                    answer::isDone);
            if (answer.join().isDone()) {
                return;
            }
            if (answer.join().state() == ChangeState.ABORTED && isRestoring(member)) {
                throw new RuleViolation("restore: after the faults ended, a membership change was"
                        + " aborted while node {} restored its snapshot", member.id());
            }
            sim.time.runFor(timeoutNs);
        }
        throw new RuleViolation("I13 liveness: after the faults ended, {} attempts to remove or add"
                + " node {} have failed: {}", ATTEMPTS, member.id(), sim.describe());
    }

    private static boolean isRestoring(final SimulatedNode node) {
        return node.agent().appliedIndex() + 1 < node.counters().get(NodeCounter.FIRST_INDEX);
    }
}
