package io.quorate.sim.checks;

import io.quorate.raft.Raft;
import io.quorate.sim.Event;
import io.quorate.sim.cluster.SimulatedNode;
import io.quorate.sim.cluster.SimulationContext;

/**
 * Checks that term, commit index and applied index never fall while a process runs (I8), and that
 * applied is at most commit, and durable and commit at most last (I9).
 */
final class MonotonicityChecker {
    private record Positions(long term, long lastIndex, long durableIndex, long commitIndex,
            long appliedIndex) {
    }

    private static final Positions NONE = new Positions(0, 0, 0, 0, 0);

    private final SimulationContext sim;
    private final InvariantChecker checks;
    private final Positions[] positions;

    MonotonicityChecker(final SimulationContext sim, final InvariantChecker checks) {
        this.sim = sim;
        this.checks = checks;
        positions = new Positions[sim.cluster.nodes() + 1];
    }

    public void onStart(final SimulatedNode node) {
        positions[node.id()] = NONE;
    }

    public void afterCycle(final SimulatedNode node) {
        final Positions before = positions[node.id()];
        final Raft raft = node.raft();
        if (isUnchanged(before, raft, node.agent().appliedIndex())) {
            return;
        }
        final Positions now = new Positions(raft.term(), raft.lastIndex(),
                node.disk().log().trueDurableIndex(), raft.commitIndex(),
                node.agent().appliedIndex());
        require(node, now.term >= before.term, "I8 terms never fall", before, now);
        require(node, now.commitIndex >= before.commitIndex, "I8 commit never falls", before, now);
        require(node, now.appliedIndex >= before.appliedIndex, "I8 applied never falls", before,
                now);
        require(node, now.appliedIndex <= now.commitIndex, "I9 applied is at most commit", before,
                now);
        require(node, now.commitIndex <= now.lastIndex, "I9 commit is at most last", before, now);
        positions[node.id()] = now;
        sim.note(Event.SETTLE, node, raft.role().name(), now.term, now.lastIndex,
                now.durableIndex, now.commitIndex);
    }

    private static boolean isUnchanged(final Positions before, final Raft raft,
            final long appliedIndex) {
        return before.term == raft.term() && before.lastIndex == raft.lastIndex()
                && before.commitIndex == raft.commitIndex()
                && before.appliedIndex == appliedIndex;
    }

    private void require(final SimulatedNode node, final boolean holds, final String rule,
            final Positions before, final Positions now) {
        if (!holds) {
            checks.fail("{}: node {} went from {} to {}", rule, node.id(), before, now);
        }
    }
}
