package io.quorate.internal.abilities;

import org.agrona.DirectBuffer;

/** Optional: a {@code StateMachine} that implements this has commands for operators only. */
public interface OperatorCommands {
    /**
     * Describes a command that needs the right {@code admin}, as in "end session 7". Returns null,
     * without allocating, for any other command. It must not depend on the state.
     */
    String orderIn(DirectBuffer command, int offset, int length);
}
