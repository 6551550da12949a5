package io.quorate.internal.sim.faults;

import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.sim.Fault;

/** Injects one of the faults with a switch, by a random generator of its own. */
public abstract class OptionalFaultInjector {
    protected final SimulationContext sim;
    protected final SeededRandom random;
    private final Fault fault;

    protected OptionalFaultInjector(final SimulationContext sim, final Fault fault) {
        this.sim = sim;
        this.fault = fault;
        random = sim.faults.random(fault);
    }

    /** Whether the run has this fault. */
    boolean isOn() {
        return sim.has(fault);
    }

    /** Repeats {@code strike} at random intervals until the faults end, if this fault is on. */
    protected final void repeat(final long meanNs, final Runnable strike) {
        if (isOn()) {
            sim.repeat(random, meanNs, strike);
        }
    }

    /** Counts that this fault has struck a node. */
    protected final void struck(final SimulatedNode node) {
        sim.struck(fault, node);
    }

    /** Counts that this fault has struck a node, and writes how to the trace. */
    protected final void struck(final SimulatedNode node, final String how, final long detail) {
        struck(node);
        sim.announce(node.id(), how, detail);
    }
}
