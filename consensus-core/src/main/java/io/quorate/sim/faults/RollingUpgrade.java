package io.quorate.sim.faults;

import io.quorate.raft.Role;
import io.quorate.sim.Event;
import io.quorate.sim.Fault;
import io.quorate.sim.cluster.SimulatedNode;
import io.quorate.sim.cluster.SimulationContext;
import io.quorate.sim.settings.RunParameters;
import io.quorate.sim.settings.SeededRandom;

/**
 * Begins a cluster with old builds, restarts members with the new build and with the old one again,
 * in any order, and asks for the upgrade whether it is time or not. At times a member goes back
 * while the leader is about to append the upgrade.
 */
public final class RollingUpgrade {
    private static final long MEAN_NS = 2 * RunParameters.SECONDS;

    private final SimulationContext sim;
    private final SeededRandom random;
    private final boolean isOn;
    private boolean isOver;

    /** Installs the old build on all members, if the run has that; none may have started yet. */
    public RollingUpgrade(final SimulationContext sim) {
        this.sim = sim;
        random = sim.faults.random(Fault.UPGRADE);
        isOn = sim.faults.has(Fault.UPGRADE);
        sim.nodes.forEach(node -> sim.builds.install(node, isOn));
    }

    public void begin() {
        if (isOn) {
            sim.time.after(random.exponential(MEAN_NS), this::act);
        }
    }

    /**
     * Replaces all old builds by new ones, as an upgraded cluster never lets an old build catch up.
     */
    public void end() {
        isOver = true;
        sim.nodes.forEach(node -> restart(node, false));
    }

    private void act() {
        if (isOver) {
            return;
        }
        if (random.chance(0.15)) {
            restart(anyNode(), true);
        } else if (random.chance(0.6)) {
            sim.nodes.stream().filter(sim.builds::isOld).skip(random.below(2)).findFirst()
                    .ifPresent(node -> restart(node, false));
        } else {
            sim.nodes.stream().filter(node -> node.role() == Role.LEADER && !sim.builds.isOld(node)
                    && !node.raft().upgrade().isInLog()).forEach(this::ask);
        }
        begin();
    }

    private SimulatedNode anyNode() {
        return sim.nodes.get(random.below(sim.nodes.size()));
    }

    private void restart(final SimulatedNode node, final boolean asOld) {
        sim.builds.install(node, asOld);
        if (node.isUp() && sim.builds.isOld(node) != asOld
                && !node.stored().hardState.isUpgraded()) {
            sim.trace.note(Event.WEATHER, node.id(),
                    asOld ? "goes back to the old build" : "gets the new build", 0);
            node.crash(false);
            node.start();
        }
    }

    private void ask(final SimulatedNode leader) {
        sim.trace.note(Event.WEATHER, leader.id(), "is asked to upgrade", 0);
        final var unused =
                leader.agent().upgrade().thenRun(() -> sim.struck(Fault.UPGRADE, leader));
        leader.wakeSoon();
        while (random.chance(0.5)) {
            final SimulatedNode late = anyNode();
            sim.time.after(random.between(0, 3 * sim.conditions.cluster().heartbeatNs()),
                    () -> restart(late, !isOver));
        }
    }
}
