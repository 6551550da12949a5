package io.quorate.port;

/**
 * Optional: a {@link StateMachine} that implements this is closed by its node. A state machine that
 * only has a method of that name, or is {@link AutoCloseable}, is left to its owner.
 */
public interface CloseableStateMachine {
    /**
     * Frees what the state machine holds. It is the last call, and is made once: when the node is
     * closed, when it has failed, and when it could not be launched. Snapshot views are closed, and
     * a leader was told that its leadership has ended.
     *
     * <p>It may block. It must not commit a store: after a failure, a command may be half applied.
     *
     * @throws Exception reported as a failure of the node, which closes its own files all the same
     */
    void close() throws Exception;
}
