package io.quorate.node;

/**
 * Optional: a {@link io.quorate.port.StateMachine} that implements this is given its node, for work
 * outside the state that submits commands. A simulation has no such node, and does not call it.
 */
public interface LaunchListener {
    /**
     * The node runs. Called once, by the thread that launched it, so other calls of the state
     * machine may run at the same time.
     */
    void onLaunched(RaftNode node);
}
