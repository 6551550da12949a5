package io.quorate.internal.sim.faults;

import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.sim.Fault;

/**
 * Lets state machines take seconds to restore a snapshot, as one that fills a database does. Some
 * records take longer than an election timeout, and the process does nothing else meanwhile.
 */
public final class SlowRestores extends OptionalFaultInjector {
    /** The longest that a restore takes. */
    public static final long RESTORE_NS_MAX = 6 * RunParameters.SECONDS;

    private final long[] leftNs;                         // of each node's restore, by id
    private SimulatedNode chosen;                        // it is slow even with trouble over

    SlowRestores(final SimulationContext sim) {
        super(sim, Fault.SLOW_RESTORE);
        leftNs = new long[sim.cluster.nodes() + 1];
    }

    /** Makes every snapshot restore of {@code node} slow; null selects no node. */
    public void choose(final SimulatedNode node) {
        chosen = node;
    }

    /** Draws how long the snapshot restore takes that a node now begins. */
    void onBegin(final SimulatedNode node) {
        if (isOn()) {
            leftNs[node.id()] = node == chosen || random.chance(0.3)
                    ? random.between(RunParameters.SECONDS, RESTORE_NS_MAX) : 0;
        }
    }

    /** Blocks the node for a while as it restores a record, if its restore is to be slow. */
    void onRecord(final SimulatedNode node) {
        if (leftNs[node.id()] == 0 || sim.isHealed && node != chosen) {
            return;
        }
        final long recordNs = Math.min(leftNs[node.id()], random.logUniform(
                50 * RunParameters.MILLIS, 4 * sim.cluster.electionNsMin()));
        leftNs[node.id()] -= recordNs;
        struck(node);
        node.block(recordNs);
    }
}
