package io.quorate.internal.sim.checks;

import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.disk.EntryList;
import io.quorate.internal.sim.disk.SimulatedEntry;
import io.quorate.internal.sim.events.RuleViolation;
import java.util.ArrayList;
import java.util.List;

/**
 * The one history that the cluster has agreed on, and that no node goes behind it. I4: a leader
 * holds all that was committed before its term. I6: what a node calls committed is durable on a
 * quorum. I7: what is committed never changes.
 */
public final class CommittedLogChecker {
    private final SimulationContext sim;
    private final List<SimulatedEntry> committed = new ArrayList<>();     // index 1 is the first
    private final List<Long> terms = new ArrayList<>();          // of who first called it so
    private final long[] commitIndexes;                          // looked at so far, by id

    CommittedLogChecker(final SimulationContext sim) {
        this.sim = sim;
        final int nodes = sim.cluster.nodes();
        commitIndexes = new long[nodes + 1];
    }

    void onStart(final SimulatedNode node) {
        commitIndexes[node.id()] = 0;
    }

    void afterCycle(final SimulatedNode node) {
        final long commitIndex = node.raft().commitIndex();
        long index = commitIndexes[node.id()];
        if (commitIndex <= index) {
            return;
        }
        final EntryList log = node.disk().log().live();
        final long knownBefore = lastIndex();
        for (index = Math.max(index + 1, log.firstIndex()); index <= commitIndex; index++) {
            commit(node, log.get(index));
        }
        commitIndexes[node.id()] = commitIndex;
        if (lastIndex() > knownBefore) {
            requireQuorum(node);
            requireOwnTerm(node);
        }
    }

    private void commit(final SimulatedNode node, final SimulatedEntry entry) {
        if (entry.index() > lastIndex() + 1) {
            throw new RuleViolation("I7 committed entries never change: node {} committed index {}"
                    + ", but no node has committed the entries from {} on", node.id(),
                    entry.index(), lastIndex() + 1);
        }
        if (entry.index() > lastIndex()) {
            committed.add(entry);
            terms.add(node.raft().term());
            return;
        }
        final SimulatedEntry before = get(entry.index());
        if (!before.isSame(entry)) {
            throw new RuleViolation("I7 committed entries never change: at index {} node {}"
                    + " committed an entry of term {}, but an entry of term {} was committed there"
                    + " earlier", entry.index(), node.id(), entry.term(), before.term());
        }
    }

    /**
     * Requires that a quorum holds the newest committed entry; by log matching, it then holds all
     * earlier ones.
     */
    private void requireQuorum(final SimulatedNode node) {
        final SimulatedEntry newest = get(lastIndex());
        int holders = 0;
        for (final SimulatedNode holder : sim.nodes) {
            holders |= holder.stored().holds(newest) ? 1 << holder.id() : 0;
        }
        if (!isQuorum(node, newest.index(), holders)) {
            throw new RuleViolation("I6 committed on a quorum: node {} committed index {} of term"
                    + " {}, which is durable on only {} nodes; the members are {}", node.id(),
                    newest.index(), newest.term(), Integer.bitCount(holders),
                    node.raft().configuration());
        }
    }

    /**
     * Returns whether the members in the bit set {@code holders} are a quorum, in the configuration
     * at {@code index} or in the current one.
     */
    private boolean isQuorum(final SimulatedNode node, final long index, final int holders) {
        return NaiveQuorum.areReached(node.raft().configuration(), holders)
                || NaiveQuorum.areReached(node.raft().membership().asOf(index), holders)
                || sim.isChurning && !node.isLeader();
    }

    /** Checks that a leader's commit index ends at an entry of its own term (§5.4.2). */
    private void requireOwnTerm(final SimulatedNode node) {
        final SimulatedEntry newest = get(lastIndex());
        if (node.isLeader() && newest.term() != node.raft().term()) {
            throw new RuleViolation("I6 committed by counting (§5.4.2): node {} leads in term {}"
                    + " and committed index {} of term {}", node.id(), node.raft().term(),
                    newest.index(), newest.term());
        }
    }

    /** Checks that a newly elected leader has the entries committed in earlier terms. */
    void onLeader(final SimulatedNode node, final long term) {
        long index = lastIndex();
        while (index > 0 && terms.get((int) index - 1) >= term) {
            index--;
        }
        final EntryList log = node.disk().log().live();
        if (index > 0 && index >= log.firstIndex() - 1 && log.termAt(index) != get(index).term()) {
            throw new RuleViolation("I4 leader completeness: node {} was elected in term {} but"
                    + " lacks the entry at {}, committed in term {}", node.id(), term, index,
                    terms.get((int) index - 1));
        }
    }

    void onTruncate(final SimulatedNode node, final long index) {
        final boolean isCommitted = index <= lastIndex()
                && node.disk().log().live().termAt(index) == get(index).term();
        if (isCommitted) {
            throw new RuleViolation("I7 committed entries never change: node {} removes the"
                    + " committed entry at {}", node.id(), index);
        }
    }

    /** Returns the highest index that any node has reported as committed. */
    public long lastIndex() {
        return committed.size();
    }

    public SimulatedEntry get(final long index) {
        return committed.get((int) index - 1);
    }
}
