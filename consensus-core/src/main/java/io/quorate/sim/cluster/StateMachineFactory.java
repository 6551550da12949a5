package io.quorate.sim.cluster;

import io.quorate.port.StateMachine;
import io.quorate.sim.clients.Workload;

/**
 * Creates a node's state machine at each start, wrapped for the checkers. Commands carry their
 * number in front, which the state machine does not see.
 */
public final class StateMachineFactory {
    /** Bytes of a command's number. */
    public static final int PREFIX_LENGTH = 8;

    private final SimulationContext sim;
    private final Workload workload;

    StateMachineFactory(final SimulationContext sim, final Workload workload) {
        this.sim = sim;
        this.workload = workload;
    }

    public StateMachine next(final SimulatedNode node) {
        return new ObservedStateMachine(sim, node, workload.machine(node.disk().database()));
    }
}
