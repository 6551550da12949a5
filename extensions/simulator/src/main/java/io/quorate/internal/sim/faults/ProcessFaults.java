package io.quorate.internal.sim.faults;

import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.sim.checks.InvariantChecker;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.port.StateMachine;

/**
 * The faults that act inside the members' processes, in the state machine or the agent. Clients ask
 * them which answers to expect.
 */
public final class ProcessFaults implements SimulationContext.ProcessSetup {
    /** What is answered at more length than it may be. */
    public final OversizedReplies longAnswers;
    /** The size of the state, and its limit. */
    public final StateSizeLimitFault fullState;
    /** Replies that sessions have no room for. */
    public final ReplyCacheOverflowFault unkeptReplies;
    /** Which members have keys, and who sent each command. */
    final MixedSecurityFault owners;
    /** Which state machines take seconds to restore. */
    public final SlowRestores slowRestores;
    /** Which calls of state machines are slow. */
    final SlowCalls slowCalls;
    private final InvariantChecker checks;

    private ProcessFaults(final SimulationContext sim, final InvariantChecker checks) {
        this.checks = checks;
        longAnswers = new OversizedReplies(sim);
        fullState = new StateSizeLimitFault(sim);
        unkeptReplies = new ReplyCacheOverflowFault(sim);
        owners = new MixedSecurityFault(sim);
        slowRestores = new SlowRestores(sim);
        slowCalls = new SlowCalls(sim);
    }

    /** Adds the faults to each process of a cluster, and shows its state machine to the checks. */
    public static ProcessFaults attachTo(final SimulationContext sim,
            final InvariantChecker checks) {
        final ProcessFaults faults = new ProcessFaults(sim, checks);
        sim.processSetup = faults;
        return faults;
    }

    @Override
    public StateMachine wrap(final SimulatedNode node, final StateMachine machine) {
        return new ObservedStateMachine(node.sim(), checks, this, node, machine);
    }

    @Override
    public void configure(final SimulatedNode node, final NodeDescription parts) {
        fullState.limit(parts);
        owners.secure(node, parts);
    }
}
