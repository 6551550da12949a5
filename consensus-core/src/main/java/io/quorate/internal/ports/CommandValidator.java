package io.quorate.internal.ports;

import io.quorate.port.ForwardingStateMachine;
import io.quorate.port.StateMachine;
import java.util.function.IntSupplier;
import org.agrona.DirectBuffer;

/**
 * Optional: a {@link StateMachine} that implements this keeps commands out of the log that it
 * could not read. Typed commands need that, because a member must stop at such an entry.
 */
public interface CommandValidator {
    /**
     * Returns the validator for a node's commands; null if there is none, or if a wrapper may
     * change the commands on their way to it.
     */
    static CommandValidator of(final StateMachine outermost) {
        final StateMachine reached = ForwardingStateMachine.reachedUnchanged(outermost);
        final CommandValidator own = reached.ability(CommandValidator.class);
        return own != null && own.belongsTo(reached) ? outermost.ability(CommandValidator.class)
                : null;
    }

    /** Whether it is that state machine's own, and not passed on from one within it. */
    default boolean belongsTo(final StateMachine machine) {
        return false;
    }

    /**
     * Called once, before any command.
     *
     * @param appliedVersion the wire version at the last applied entry, for the node's thread
     * @param isAsked        whether a leader will use this validator
     */
    void onStart(IntSupplier appliedVersion, boolean isAsked);

    /**
     * Returns why a command must not enter the log; null if it may. Only a leader calls it. It must
     * not depend on the state, which may be behind the log or half restored.
     */
    String refusalOf(DirectBuffer command, int offset, int length);

    /**
     * Returns a command that changes nothing, and whose reply is that refusal. It takes a refused
     * command's place in its session, because a gap would have all later commands sent again.
     */
    byte[] standInFor(DirectBuffer command, int offset, int length, String refusal);
}
