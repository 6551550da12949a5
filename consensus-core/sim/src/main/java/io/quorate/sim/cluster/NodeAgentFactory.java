package io.quorate.sim.cluster;

import io.quorate.node.NodeAgent;
import io.quorate.node.NodeCounters;
import io.quorate.port.Storage;
import io.quorate.raft.RaftConfig;
import io.quorate.sim.network.SimulatedTransport;

/** Creates the production node on simulated parts, at each start of its process. */
final class NodeAgentFactory {
    private NodeAgentFactory() {
    }

    /** Creates the agent for a starting node. The agent publishes to {@code counters}. */
    static NodeAgent create(final SimulatedNode node, final RaftConfig config,
            final Storage storage, final SimulatedTransport wire, final NodeCounters counters) {
        final SimulationContext sim = node.sim();
        final PlantedBug plant = sim.plant;
        final NodeAgent next = new NodeAgent(sim.limits.draw(config), sim.limits.draw(node),
                sim.settings.snapshots(node.id()), plant.storage(node, storage),
                plant.transport(node, sim.builds.start(node, wire)),
                plant.stateMachine(node, new ObservedStateMachine(sim, node,
                        sim.machines.apply(node))),
                plant.clocks(node, node.crashPoints().clocks(node.clock().both())), counters);
        sim.builds.onStarted(node, next);
        sim.fullState.limit(next);
        sim.owners.secure(node, next, wire, counters);
        next.watchHealth(sim.health);
        next.watchDisk(sim.probes.apply(node));
        next.watchProcesses(sim.links.of(node));
        next.connectAlsoTo(sim.network.addresses.file(node.id()));
        return next;
    }
}
