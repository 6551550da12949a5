package io.quorate.node;

/**
 * Optional: a {@link io.quorate.port.StateMachine} that implements this is given its node, for work
 * outside the state that submits commands. A simulation has no such node, and does not call it.
 */
public interface LaunchListener {
    /**
     * Called once the node runs, on the thread that launched it. Other calls of the state machine
     * may therefore run at the same time.
     */
    void onLaunched(RaftNode node);
}
