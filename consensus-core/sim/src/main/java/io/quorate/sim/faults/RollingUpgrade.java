package io.quorate.sim.faults;

import io.quorate.sim.Fault;
import io.quorate.sim.cluster.SimulatedNode;
import io.quorate.sim.cluster.SimulationContext;
import io.quorate.sim.settings.RunParameters;
import io.quorate.wire.Message;

/**
 * Begins a cluster with old builds, restarts members with the new build and with the old one again,
 * in any order, and asks for the upgrade whether it is time or not. At times a member goes back
 * while the leader is about to append the upgrade.
 */
public final class RollingUpgrade extends OptionalFaultInjector {
    /** Installs the old build on all members, if the run has that; none may have started yet. */
    public RollingUpgrade(final SimulationContext sim) {
        super(sim, Fault.UPGRADE);
        if (isOn()) {
            sim.builds.oldVersion(
                    Message.VERSION + random.below(Message.NEWEST_VERSION - Message.VERSION));
        }
        sim.nodes.forEach(node -> sim.builds.install(node, isOn()));
    }

    public void begin() {
        repeat(2 * RunParameters.SECONDS, this::act);
    }

    /** Ends the rolling upgrade by restarting all members with the new build. */
    public void end() {
        sim.nodes.forEach(node -> restart(node, false));
    }

    private void act() {
        if (random.chance(0.15)) {
            restart(sim.anyNode(random), true);
        } else if (random.chance(0.6)) {
            sim.nodes.stream().filter(sim.builds::isOld).skip(random.below(2)).findFirst()
                    .ifPresent(node -> restart(node, false));
        } else {
            sim.leaders().filter(node -> !sim.builds.isOld(node)
                    && !node.raft().upgrade().isInLog(Message.NEWEST_VERSION)).forEach(this::ask);
        }
    }

    private void restart(final SimulatedNode node, final boolean asOld) {
        sim.builds.install(node, asOld);
        if (node.isUp() && sim.builds.isOld(node) != asOld && sim.builds.opensWithOld(node)) {
            sim.announce(node.id(), asOld ? "goes back to the old build" : "gets the new build", 0);
            node.restart();
        }
    }

    private void ask(final SimulatedNode leader) {
        sim.announce(leader.id(), "is asked to upgrade", 0);
        var _ = leader.agent().upgrade().thenRun(() -> struck(leader));
        leader.wakeSoon();
        while (random.chance(0.5)) {
            final SimulatedNode late = sim.anyNode(random);
            sim.time.after(random.between(0, 3 * sim.cluster.heartbeatNs()),
                    () -> restart(late, !sim.isHealed));
        }
    }
}
