package io.quorate.internal.sim.checks;

import io.quorate.internal.raft.Raft;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.sim.Event;

/**
 * Checks that term, commit index and applied index never fall while a process runs (I8), and that
 * applied is at most commit, and commit at most last (I9).
 */
final class MonotonicityChecker {
    private record Positions(long term, long lastIndex, long commitIndex, long appliedIndex) {
    }

    private Positions before = new Positions(0, 0, 0, 0);

    void afterCycle(final SimulatedNode node) {
        final Raft raft = node.raft();
        final Positions now = new Positions(raft.term(), raft.lastIndex(), raft.commitIndex(),
                node.agent().appliedIndex());
        if (now.equals(before)) {
            return;
        }
        require(node, now.term >= before.term, "I8 terms never fall", now);
        require(node, now.commitIndex >= before.commitIndex, "I8 commit never falls", now);
        require(node, now.appliedIndex >= before.appliedIndex, "I8 applied never falls", now);
        require(node, now.appliedIndex <= now.commitIndex, "I9 applied is at most commit", now);
        require(node, now.commitIndex <= now.lastIndex, "I9 commit is at most last", now);
        before = now;
        node.sim().note(Event.SETTLE, node, raft.role().name(), now.term, now.lastIndex,
                node.disk().log().trueDurableIndex(), now.commitIndex);
    }

    private void require(final SimulatedNode node, final boolean holds, final String rule,
            final Positions now) {
        if (!holds) {
            throw new RuleViolation("{}: node {} went from {} to {}", rule, node.id(), before, now);
        }
    }
}
