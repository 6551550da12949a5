package io.quorate.typed;

/**
 * Wraps typed commands for a state machine that stands in front of a {@link TypedStateMachine}, as
 * one does that first checks a lock.
 */
public interface CommandWrapper {
    /** The bytes to submit in place of a command's. */
    byte[] wrap(byte[] command);

    /** The typed state machine's reply within the outer one. What it throws fails the call. */
    byte[] unwrap(byte[] reply);
}
