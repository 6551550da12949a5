package io.quorate.port;

import org.agrona.DirectBuffer;

/**
 * Optional: a {@link StateMachine} that implements this tells how much memory it takes. The leader
 * then refuses a command, before it enters the log, that would take the state beyond the lowest
 * {@code max-state} of all voters. So {@code apply} needs no limit of its own, which would make
 * members differ.
 */
public interface GrowingStateMachine {
    /** How many items, such as keys, the state has; shown in the member's status. */
    long items();

    /** The bytes that the state takes. */
    long usedBytes();

    /** Returns the most bytes that a command can add to any state; 0 if it adds none. */
    long addedBytes(DirectBuffer command, int offset, int length);

    /** Returns the bytes that a command frees in the current state, as by overwriting a value. */
    default long replacedBytes(final DirectBuffer command, final int offset, final int length) {
        return 0;
    }
}
