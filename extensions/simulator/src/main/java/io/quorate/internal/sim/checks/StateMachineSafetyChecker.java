package io.quorate.internal.sim.checks;

import io.quorate.internal.frames.EntryType;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.disk.EntryList;
import io.quorate.internal.sim.disk.SimulatedEntry;
import io.quorate.internal.sim.events.RuleViolation;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * I5: every node feeds its state machine the same commands in the same order, skips none and
 * repeats none, and every state machine replies the same (§5.4.3). One that is restored from a
 * snapshot goes on as if it had been fed all that came before.
 */
final class StateMachineSafetyChecker {
    private record Applied(long term, int crc, int reply) {
    }

    private final CommittedLogChecker commitment;
    private final NavigableMap<Long, Applied> applied = new TreeMap<>();      // by index
    private final long[] positions;                      // the last command's index, by id

    StateMachineSafetyChecker(final SimulationContext sim, final CommittedLogChecker commitment) {
        this.commitment = commitment;
        positions = new long[sim.cluster.nodes() + 1];
    }

    void onStart(final SimulatedNode node) {
        positions[node.id()] = 0;
    }

    /**
     * Records that a node starts with a stored state or snapshot that covers at least
     * {@code appliedIndex}.
     */
    void onContinue(final SimulatedNode node, final long appliedIndex) {
        onRestore(node, Math.max(appliedIndex, positions[node.id()]));
    }

    /** Records that a node restores a state that includes the commands up to {@code lastIndex}. */
    void onRestore(final SimulatedNode node, final long lastIndex) {
        positions[node.id()] = Objects.requireNonNullElse(applied.floorKey(lastIndex), 0L);
    }

    /** Checks a node's reply to an entry; returns whether it is the first node to apply it. */
    boolean onApply(final SimulatedNode node, final long index, final int reply) {
        final Long expected = applied.higherKey(positions[node.id()]);
        positions[node.id()] = index;
        final SimulatedEntry entry = node.disk().log().live().get(index);
        if (expected == null) {
            requireNoneSkipped(node, index);
            applied.put(index, new Applied(entry.term(), entry.crc(), reply));
            return true;
        }
        final Applied first = applied.get(expected);
        if (expected != index || first.term != entry.term() || first.crc != entry.crc()) {
            throw new RuleViolation("I5 state machine safety: node {} applied the entry at {} of"
                    + " term {} where others applied the one at {} of term {}", node.id(), index,
                    entry.term(), expected, first.term);
        }
        if (first.reply != reply) {
            throw new RuleViolation("I5 state machine safety: the state machine of node {} gave a"
                    + " different reply to the entry at {} than an earlier execution did: it is not"
                    + " deterministic", node.id(), index);
        }
        return false;
    }

    private void requireNoneSkipped(final SimulatedNode node, final long index) {
        final long last = applied.isEmpty() ? 0 : applied.lastKey();
        if (index <= last) {
            throw new RuleViolation("I5 state machine safety: node {} applied the entry at {}"
                    + " twice", node.id(), index);
        }
        final EntryList log = node.disk().log().live();
        for (long between = last + 1; between < index; between++) {
            final SimulatedEntry entry = log.has(between) ? log.get(between)
                    : commitment.get(between);      // purged, and so committed
            if (entry.type() == EntryType.COMMAND) {
                throw new RuleViolation("I5 state machine safety: node {} skipped the command at"
                        + " {}", node.id(), between);
            }
        }
    }

    /** Whether a node's state includes every command that any node has applied. */
    boolean hasAppliedAll(final SimulatedNode node) {
        return applied.higherKey(positions[node.id()]) == null;
    }
}
