package io.quorate.node.engine;

import io.quorate.port.CloseableStateMachine;
import io.quorate.port.StateMachine;

/** Closes a state machine once, if it is a {@link CloseableStateMachine}. */
final class StateMachineCloser implements AutoCloseable {
    private CloseableStateMachine machine;               // null if there is nothing to close

    StateMachineCloser(final StateMachine stateMachine) {
        machine = stateMachine.ability(CloseableStateMachine.class);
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
