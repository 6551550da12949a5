package io.quorate.port;

/**
 * Optional: a {@link StateMachine} that implements this is closed by its node. A state machine that
 * only has a method of that name, or is {@link AutoCloseable}, is left to its owner.
 */
public interface CloseableStateMachine {
    /**
     * Frees the state machine's resources. The node calls it once, after all other calls: when it
     * is closed, fails, or cannot be launched. By then all snapshot views are closed, and any
     * leadership has been reported as ended.
     *
     * <p>It may block. It must not commit a store: after a failure, a command may be half applied.
     *
     * @throws Exception reported as a failure of the node, which closes its own files all the same
     */
    void close() throws Exception;
}
