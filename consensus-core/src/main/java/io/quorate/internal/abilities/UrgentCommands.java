package io.quorate.internal.abilities;

import org.agrona.DirectBuffer;

/** Optional: a {@code StateMachine} that implements this has commands that are signs of life. */
@FunctionalInterface
public interface UrgentCommands {
    /** Whether a leader must accept this command even if many others wait to be executed. */
    boolean isUrgent(DirectBuffer command, int offset, int length);
}
