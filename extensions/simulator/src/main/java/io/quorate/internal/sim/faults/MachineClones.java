package io.quorate.internal.sim.faults;

import io.quorate.internal.raft.Raft;
import io.quorate.internal.sim.checks.NaiveQuorum;
import io.quorate.internal.sim.cluster.ClonedProcess;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.sim.Fault;

/**
 * Clones a member's machine now and then, and runs the clone beside the original. Each clone ends
 * the one before. The last runs on when all other trouble is over: the cluster must not mind it.
 */
final class MachineClones extends OptionalFaultInjector {
    private ClonedProcess clone;                         // null before the first

    MachineClones(final SimulationContext sim) {
        super(sim, Fault.CLONE);
    }

    void begin() {
        repeat(10 * RunParameters.SECONDS, this::strike);
    }

    private void strike() {
        final SimulatedNode node = sim.anyNode(random);
        if (node.isUp() && needsOthers(node)) {
            if (clone != null) {
                clone.end();
            }
            struck(node, "is cloned at entry", node.raft().lastIndex());
            clone = new ClonedProcess(sim, node, random.seed());
        }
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
                && !NaiveQuorum.isAlone(raft.configuration(), node.id());
    }
}
