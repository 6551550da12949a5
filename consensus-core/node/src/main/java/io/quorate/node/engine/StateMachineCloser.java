package io.quorate.node.engine;

import io.quorate.port.CloseableStateMachine;
import io.quorate.port.StateMachine;

/** Closes a state machine once, if it is a {@link CloseableStateMachine}. */
public final class StateMachineCloser implements AutoCloseable {
    private CloseableStateMachine machine;               // null if there is nothing to close

    public StateMachineCloser(final StateMachine stateMachine) {
        machine = stateMachine.ability(CloseableStateMachine.class);
    }

    /**
     * Closes the state machine after a failed launch; adds any exception to {@code failure} as
     * suppressed.
     */
    public void closeAfter(final Throwable failure) {
        try {
            close();
        } catch (final IllegalStateException e) {
            failure.addSuppressed(e);
        }
    }

    @Override
    public void close() {
        final CloseableStateMachine open = machine;
        machine = null;
        try {
            if (open != null) {
                open.close();
            }
        } catch (final Exception e) {
            throw new IllegalStateException("the state machine failed in close(): " + e, e);
        }
    }
}
