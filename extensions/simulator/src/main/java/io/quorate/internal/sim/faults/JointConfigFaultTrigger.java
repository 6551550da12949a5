package io.quorate.internal.sim.faults;

import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.internal.sim.settings.SeededRandom;
import java.util.BitSet;

/**
 * Injects a fault as soon as a node enters a joint configuration, which lasts only a round trip or
 * two, so that few random faults would meet one.
 */
public final class JointConfigFaultTrigger {
    private final SimulationContext sim;
    private final SeededRandom random;
    private final Nemesis nemesis;
    private final BitSet wasJoint = new BitSet();        // by id

    public JointConfigFaultTrigger(final SimulationContext sim, final SeededRandom random,
            final Nemesis nemesis) {
        this.sim = sim;
        this.random = random;
        this.nemesis = nemesis;
    }

    /**
     * Notices after a node's duty cycle that it has entered a joint configuration, and may trigger
     * a fault.
     */
    public void afterCycle(final SimulatedNode node) {
        final boolean isJoint = node.raft().configuration().isJoint();
        final boolean isNews = isJoint && !wasJoint.get(node.id());
        wasJoint.set(node.id(), isJoint);
        if (isNews && !sim.isHealed && random.chance(0.5)) {
            final RunParameters.Network wires = sim.conditions.network();
            final SimulatedNode victim = random.chance(0.7) ? node : sim.anyNode(random);
            sim.time.after(random.between(0, wires.delayNs() + wires.jitterNs()),
                    () -> nemesis.strikeNow(random, victim));
        }
    }
}
