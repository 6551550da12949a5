package io.quorate.internal.sim.cluster;

import io.quorate.node.ApplyException;
import org.agrona.concurrent.AgentTerminationException;

/** Ends a process in the middle of a call, as a kill does. An error, as no node may survive it. */
final class SimulatedCrash extends Error {
    private static final long serialVersionUID = 1L;

    SimulatedCrash() {
        super("the process ends here", null, false, false);
    }

    /**
     * Returns why a node stopped: the state machine's own exception if that threw, else the cause
     * of {@code stop}.
     */
    static Throwable reasonOf(final AgentTerminationException stop) {
        final Throwable reason = stop.getCause();
        return reason instanceof ApplyException ? reason.getCause() : reason;
    }
}
