package io.quorate.internal.sim.clients;

import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.faults.ObservedStateMachine;
import io.quorate.internal.sim.faults.OptionalFaultInjector;
import io.quorate.sim.Fault;
import java.util.SplittableRandom;

/**
 * Has clients with and without sessions submit to one member at one moment, in any order, commands
 * of all sizes: short ones, some about as long as what a leader writes as one entry, and long ones.
 */
public final class MixedSizeLoad extends OptionalFaultInjector {
    /** The longest command of such a run, its number included, in bytes. */
    public static final int LONGEST = 4_000;
    private static final int[] BOUNDS = {8, 200, 1_000, 2_200, LONGEST
            - ObservedStateMachine.PREFIX_LENGTH};

    private final Workload workload;
    private final CommandClients load;
    private final SessionClients sessions;

    public MixedSizeLoad(final SimulationContext sim, final Workload workload,
            final CommandClients load, final SessionClients sessions) {
        super(sim, Fault.MIXED_TRAFFIC);
        this.workload = workload;
        this.load = load;
        this.sessions = sessions;
    }

    /** Draws the length of a command; each order of magnitude is equally likely. */
    static int length(final SplittableRandom random) {
        final int kind = (random.nextInt() >>> 1) % BOUNDS.length;
        return (random.nextInt() >>> 1) % (BOUNDS[kind] + 1);
    }

    public void begin() {
        repeat(2 * sim.conditions.load().meanNs(), this::come);
    }

    private void come() {
        final SimulatedNode node = sim.leaders().filter(any -> random.chance(0.8)).findFirst()
                .orElse(sim.anyNode(random));
        if (node.isUp()) {
            struck(node);
            for (int left = 2 + random.below(7); left > 0; left--) {
                submit(node);
            }
            node.wakeSoon();
        }
    }

    private void submit(final SimulatedNode node) {
        if (random.chance(0.5)) {
            sessions.submitAt(node, random);
        } else if (workload.hasFreeClient()) {
            load.submit(node);
        }
    }
}
