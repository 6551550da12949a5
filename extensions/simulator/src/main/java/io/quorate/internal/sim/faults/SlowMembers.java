package io.quorate.internal.sim.faults;

import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.sim.Fault;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes one member get the messages of more than a heartbeat at once: its cycles are that far
 * apart, or its links deliver in bursts. Neither is a reason not to commit, so where the timeouts
 * leave room for it, it lasts beyond the other faults.
 */
public final class SlowMembers {
    /** A round may wait for a period and for the next heartbeat, and then for another period. */
    private static final int HEARTBEATS_PER_TIMEOUT_MIN = 5;

    private final SimulationContext sim;
    private SimulatedNode victim;

    public SlowMembers(final SimulationContext sim) {
        this.sim = sim;
    }

    public void begin() {
        if (sim.has(Fault.SLOW_CYCLES)) {
            final SeededRandom random = sim.faults.random(Fault.SLOW_CYCLES);
            victim(Fault.SLOW_CYCLES, random).runner().runOnlyEvery(periodNs(random));
        }
        if (sim.has(Fault.BURSTS)) {
            final SeededRandom random = sim.faults.random(Fault.BURSTS);
            sim.network.deliverInBursts(victim(Fault.BURSTS, random).id(), periodNs(random));
        }
    }

    private SimulatedNode victim(final Fault fault, final SeededRandom random) {
        victim = sim.anyNode(random);
        sim.struck(fault, victim);
        return victim;
    }

    private long periodNs(final SeededRandom random) {
        return (long) (sim.cluster.heartbeatNs() * random.factor(1.1, 1.5));
    }

    /** Whether there is a slow member beside which the cluster must be able to commit. */
    public boolean isBearable() {
        final long roomNs = sim.cluster.electionNsMin() - 2 * sim.conditions.network().delayNs();
        return sim.has(Fault.SLOW_CYCLES) != sim.has(Fault.BURSTS) && !sim.has(Fault.MIXED_SETTINGS)
                && roomNs >= HEARTBEATS_PER_TIMEOUT_MIN * sim.cluster.heartbeatNs();
    }

    /** Asks the leader to hand over to the slow member, so that its log is among those at odds. */
    public void letLead() {
        if (sim.leader() != null && sim.leader() != victim) {
            sim.transfer(sim.leader(), victim.id());
        }
    }

    /** Returns that majority, changed if necessary so that it needs the slow member. */
    public List<SimulatedNode> needed(final List<SimulatedNode> majority) {
        final List<SimulatedNode> changed = new ArrayList<>(majority);
        if (isBearable() && !majority.contains(victim)) {
            changed.set(0, victim);
        }
        return changed;
    }

    public void end() {
        for (final SimulatedNode node : sim.nodes) {
            node.runner().runOnlyEvery(0);
            sim.network.deliverInBursts(node.id(), 0);
        }
    }
}
