package io.quorate.internal.sim.faults;

import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.sim.Fault;

/**
 * Starts the run where an operator is needed: the members have heard of a log whose member is
 * empty now. The first one that founds the cluster on the operator's order ends before its first
 * entry has reached anybody, and starts again.
 */
public final class FailedFounder extends OptionalFaultInjector {
    public FailedFounder(final SimulationContext sim) {
        super(sim, Fault.FAILED_FOUNDER);
    }

    /** Call it before the members start. */
    public void begin() {
        if (!isOn() || sim.isChurning || sim.nodes.size() == 1 || !sim.cluster.canRestart()) {
            return;
        }
        final int lost = sim.anyNode(random).id();
        if (sim.node(lost).isAway()) {
            return;                          // no order leaves out a member that has had a log
        }
        for (final SimulatedNode node : sim.nodes) {
            sim.network.loseLong(node.id(), true);
            if (node.id() != lost) {
                node.disk().whileStopped(storage -> storage.votes().storeLogHolder(lost));
            }
        }
        awaitFounder();
    }

    private void awaitFounder() {
        final SimulatedNode founder = sim.leader();
        if (sim.isHealed) {
            return;
        }
        if (founder == null || founder.raft().durableIndex() == 0) {
            sim.time.after(sim.cluster.heartbeatNs(), this::awaitFounder);
            return;
        }
        struck(founder, "crashes before it has sent its first entry", 0);
        founder.crash(false);
        sim.nodes.forEach(node -> sim.network.loseLong(node.id(), false));
        sim.time.after(random.exponential(sim.cluster.electionNsMax()), founder::startIfDown);
    }
}
