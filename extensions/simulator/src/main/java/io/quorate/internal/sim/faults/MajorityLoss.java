package io.quorate.internal.sim.faults;

import io.quorate.internal.raft.LastResort;
import io.quorate.internal.raft.RaftConfig;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.sim.Fault;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Once a run has come to its end, a majority is lost for good, and an operator makes the survivors
 * a cluster as {@code quorate recover} does. All had the same log, so nothing is lost, and the
 * survivors go on by themselves.
 */
public final class MajorityLoss extends OptionalFaultInjector {
    public MajorityLoss(final SimulationContext sim) {
        super(sim, Fault.RECOVERY);
    }

    /** Whether this run includes the loss of a majority, and has more than one node. */
    public boolean isDue() {
        return isOn() && sim.nodes.size() > 1;
    }

    /**
     * Makes the cluster lose its majority; returns the survivors, each with its process running
     * again.
     */
    public List<SimulatedNode> strike() {
        final List<SimulatedNode> survivors = new ArrayList<>(sim.nodes);
        final int most = (sim.nodes.size() + 1) / 2 - (sim.nodes.size() & 1);
        final int left = 1 + random.below(most);
        while (survivors.size() > left) {
            survivors.remove(random.below(survivors.size()));
        }
        for (final SimulatedNode node : sim.nodes) {
            if (survivors.contains(node)) {
                node.stop();
            } else {
                node.stayAway();
            }
        }
        final SimulatedNode first = survivors.get(random.below(survivors.size()));
        struck(first, "is recovered; survivors:", survivors.size());
        final Set<Integer> ids =
                survivors.stream().map(SimulatedNode::id).collect(Collectors.toSet());
        final RaftConfig config = first.config();
        first.disk().whileStopped(storage -> LastResort.prepare(config, storage, ids));
        first.disk().whileStopped(storage -> LastResort.force(config, storage, ids));
        first.start();
        survivors.forEach(SimulatedNode::startIfDown);
        return survivors;
    }
}
