package io.quorate.sim.faults;

import io.quorate.raft.Raft;
import io.quorate.sim.Event;
import io.quorate.sim.Fault;
import io.quorate.sim.checks.NaiveQuorum;
import io.quorate.sim.cluster.SimulatedNode;
import io.quorate.sim.cluster.SimulationContext;
import io.quorate.sim.network.ClonedProcess;
import io.quorate.sim.settings.RunParameters;
import io.quorate.sim.settings.SeededRandom;

/**
 * Clones a member's machine now and then, and runs the clone beside the original. Each clone ends
 * the one before. The last runs on when all other trouble is over: the cluster must not mind it.
 */
final class MachineClones {
    private final SimulationContext sim;
    private final SeededRandom random;
    private ClonedProcess clone;                         // null before the first

    MachineClones(final SimulationContext sim) {
        this.sim = sim;
        random = sim.faults.random(Fault.CLONE);
    }

    void begin() {
        if (sim.faults.has(Fault.CLONE)) {
            sim.time.after(random.exponential(10 * RunParameters.SECONDS), this::strike);
        }
    }

    private void strike() {
        if (sim.isHealed) {
            return;
        }
        final SimulatedNode node = sim.nodes.get(random.below(sim.nodes.size()));
        if (node.isUp() && needsOthers(node)) {
            if (clone != null) {
                clone.end();
            }
            sim.struck(Fault.CLONE, node);
            sim.trace.note(Event.WEATHER, node.id(), "is cloned at entry", node.raft().lastIndex());
            clone = new ClonedProcess(sim, node, random.seed());
        }
        begin();
    }

    /**
     * Whether the node needs other voters for a quorum. A clone of the only voter would unavoidably
     * be a cluster of its own.
     */
    private static boolean needsOthers(final SimulatedNode node) {
        final Raft raft = node.raft();
        final long index = raft.configurationIndex();
        return index > 0 && index <= raft.commitIndex()
                && node.stored().log.lastIndex() == raft.lastIndex()
                && node.stored().log.termAt(raft.lastIndex())
                        == raft.compaction().termAt(raft.lastIndex())
                && !NaiveQuorum.areReached(raft.configuration(), id -> id == node.id());
    }
}
