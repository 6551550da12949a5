package io.quorate.typed;

/**
 * Wraps typed commands for a state machine that stands in front of a {@link TypedStateMachine}, as
 * one does that first checks a lock.
 */
public interface CommandWrapper {
    /** Returns the bytes to submit in place of {@code command}. */
    byte[] wrap(byte[] command);

    /**
     * Extracts the typed state machine's reply from the wrapper's reply. An exception thrown here
     * fails the call.
     */
    byte[] unwrap(byte[] reply);
}
