package io.quorate.sim.checks;

import io.quorate.sim.cluster.SimulatedNode;
import io.quorate.sim.cluster.SimulationContext;
import io.quorate.sim.disk.EntryList;
import io.quorate.sim.disk.SimulatedEntry;
import io.quorate.wire.EntryType;
import java.util.ArrayList;
import java.util.List;

/**
 * I5: every node feeds its state machine the same commands in the same order, skips none and
 * repeats none, and every state machine replies the same (§5.4.3). One that is restored from a
 * snapshot goes on as if it had been fed all that came before.
 */
final class StateMachineSafetyChecker {
    private record Applied(long index, long term, int crc, int reply) {
    }

    private final SimulationContext sim;
    private final InvariantChecker checks;
    private final List<Applied> applied = new ArrayList<>();
    private final int[] positions;                               // how many, by id, in this life

    StateMachineSafetyChecker(final SimulationContext sim, final InvariantChecker checks) {
        this.sim = sim;
        this.checks = checks;
        positions = new int[sim.cluster.nodes() + 1];
    }

    public void onStart(final SimulatedNode node) {
        positions[node.id()] = 0;
    }

    /**
     * Records that a node starts with a stored state or snapshot that covers at least
     * {@code appliedIndex}.
     */
    void onContinue(final SimulatedNode node, final long appliedIndex) {
        final int restored = positions[node.id()];
        onRestore(node, appliedIndex);
        positions[node.id()] = Math.max(restored, positions[node.id()]);
    }

    /** Records that a node restores a state that includes the commands up to {@code lastIndex}. */
    public void onRestore(final SimulatedNode node, final long lastIndex) {
        int low = 0;
        int high = applied.size();
        while (low < high) {
            final int middle = (low + high) >>> 1;
            if (applied.get(middle).index <= lastIndex) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        positions[node.id()] = low;
    }

    /** Checks a node's reply to an entry; returns whether it is the first node to apply it. */
    public boolean onApply(final SimulatedNode node, final long index, final int reply) {
        final int position = positions[node.id()]++;
        final SimulatedEntry entry = node.disk().log().live().get(index);
        if (position == applied.size()) {
            requireNoneSkipped(node, index);
            applied.add(new Applied(index, entry.term(), entry.crc(), reply));
            return true;
        }
        final Applied first = applied.get(position);
        if (first.index != index || first.term != entry.term() || first.crc != entry.crc()) {
            checks.fail("I5 state machine safety: node {} applied the entry at {} of term {} "
                    + "where others applied the one at {} of term {}", node.id(), index,
                    entry.term(), first.index, first.term);
        }
        if (first.reply != reply) {
            checks.fail("I5 state machine safety: the state machine of node {} replied to the "
                    + "entry at {} unlike an earlier one: it is not deterministic", node.id(),
                    index);
        }
        return false;
    }

    private void requireNoneSkipped(final SimulatedNode node, final long index) {
        final long last = applied.isEmpty() ? 0 : applied.get(applied.size() - 1).index;
        if (index <= last) {
            checks.fail("I5 state machine safety: node {} applied the entry at {} once more",
                    node.id(), index);
        }
        final EntryList log = node.disk().log().live();
        for (long between = last + 1; between < index; between++) {
            final SimulatedEntry entry = log.has(between) ? log.get(between)
                    : sim.checks.commitment().get(between);      // purged, and so committed
            if (entry.type() == EntryType.COMMAND) {
                checks.fail("I5 state machine safety: node {} skipped the command at {}",
                        node.id(), between);
            }
        }
    }

    /** How many commands a node has applied since its start. */
    int applied(final SimulatedNode node) {
        return positions[node.id()];
    }

    /** How many commands the cluster has applied. */
    int applied() {
        return applied.size();
    }
}
