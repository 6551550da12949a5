package io.quorate.internal.sim.faults;

import static io.quorate.internal.frames.UpgradeEntry.BASELINE_VERSION;

import io.quorate.internal.sim.cluster.OldBuildSimulator.Build;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.sim.Fault;
import io.quorate.wire.Message;
import java.util.List;

/**
 * Begins a cluster with the old build, takes its members through the later builds and back in any
 * order, and asks for the upgrade whether it is time or not. At times a member goes back while the
 * leader is about to append the upgrade. In half of the runs nobody asks, so that the log keeps its
 * old version until today's build leads.
 */
public final class RollingUpgrade extends OptionalFaultInjector {
    private final boolean isAsked;

    /** Installs the old build on all members, if the run has that; none may have started yet. */
    public RollingUpgrade(final SimulationContext sim) {
        super(sim, Fault.UPGRADE);
        isAsked = random.chance(0.5);
        if (isOn()) {
            sim.builds.oldVersion(
                    Message.VERSION + random.below(Message.NEWEST_VERSION - Message.VERSION));
            sim.nodes.forEach(node -> sim.builds.install(node, Build.OLD));
        }
    }

    public void begin() {
        repeat(2 * RunParameters.SECONDS, this::act);
    }

    /** Ends the rolling upgrade by restarting all members with today's build. */
    public void end() {
        sim.nodes.forEach(node -> restart(node, Build.TODAY));
    }

    private void act() {
        if (random.chance(0.15)) {
            final SimulatedNode node = sim.anyNode(random);
            restart(node, sim.builds.of(node) == Build.TODAY ? Build.NEXT : Build.OLD);
        } else if (random.chance(0.6)) {
            roll();
        } else if (isAsked) {
            sim.leaders().filter(node -> !sim.builds.isOld(node)
                    && !node.raft().upgrade().isInLog(Message.NEWEST_VERSION)).forEach(this::ask);
        }
    }

    /** Takes a member to the next build. Today's comes only when none runs the old one. */
    private void roll() {
        final Build from = sim.nodes.stream().filter(SimulatedNode::isUp)
                .anyMatch(sim.builds::isOld) ? Build.OLD : Build.NEXT;
        final List<SimulatedNode> behind = sim.nodes.stream()
                .filter(node -> sim.builds.of(node).compareTo(from) <= 0).toList();
        if (!behind.isEmpty()) {
            restart(behind.get(random.below(behind.size())),
                    from == Build.OLD ? Build.NEXT : Build.TODAY);
        }
    }

    private void restart(final SimulatedNode node, final Build build) {
        sim.builds.install(node, build);
        if (node.isUp() && sim.builds.of(node) != build && sim.builds.opens(build, node)) {
            sim.announce(node.id(), "gets the build " + build, 0);
            if (build == Build.TODAY && !node.raft().upgrade().isInLog(BASELINE_VERSION)) {
                struck(node);
            }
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
                    () -> restart(late, sim.isHealed ? Build.TODAY : Build.OLD));
        }
    }
}
