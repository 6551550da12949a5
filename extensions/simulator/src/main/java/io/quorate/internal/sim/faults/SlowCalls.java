package io.quorate.internal.sim.faults;

import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.sim.Fault;
import java.util.Arrays;

/**
 * Lets a call of the state machine take up to several election timeouts, on one member or on all.
 * The member's stand-in runs meanwhile, and all other faults may strike it.
 */
final class SlowCalls extends OptionalFaultInjector {
    private static final int TIMEOUTS_MAX = 5;
    private static final int TIMEOUTS_BETWEEN = 12;

    private final long[] nextNs;                         // what each node's next slow call takes
    private boolean isBegun;

    SlowCalls(final SimulationContext sim) {
        super(sim, Fault.SLOW_CALL);
        nextNs = new long[sim.cluster.nodes() + 1];
    }

    /**
     * Call it at the end of each call.
     *
     * @param chance that a call of this kind is the slow one; higher for kinds that are rare
     */
    void onCall(final SimulatedNode node, final double chance) {
        if (!isBegun) {
            isBegun = true;
            repeat(TIMEOUTS_BETWEEN * sim.cluster.electionNsMax(), this::plan);
        }
        final long durationNs = nextNs[node.id()];
        if (durationNs > 0 && !sim.isHealed && random.chance(chance)) {
            nextNs[node.id()] = 0;
            struck(node, "is in a slow call, in us:", durationNs / 1000);
            node.stayInCall(durationNs);
        }
    }

    private void plan() {
        final long durationNs = random.logUniform(sim.cluster.heartbeatNs(),
                TIMEOUTS_MAX * sim.cluster.electionNsMax());
        if (random.chance(0.25)) {
            Arrays.fill(nextNs, durationNs);
        } else {
            nextNs[(sim.leader() != null && random.chance(0.5) ? sim.leader()
                    : sim.anyNode(random)).id()] = durationNs;
        }
    }
}
