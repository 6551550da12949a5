package io.quorate.internal.sim.checks;

import io.quorate.internal.ports.CommandValidator;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.internal.typed.TypedErrors;
import java.util.function.IntSupplier;
import org.agrona.DirectBuffer;

/**
 * Checks that the commands of a typed state machine reach its handlers, and that their replies can
 * be encoded. All members give the same error otherwise, and the run would pass without a test.
 */
public final class TypedCommandChecker {
    private boolean hasUntyped;
    private boolean hasHandled;

    /** Returns a validator for numbered commands, which fails the run instead of one call. */
    public static CommandValidator watch(final CommandValidator validator, final int prefix) {
        return new CommandValidator() {
            @Override
            public void onStart(final IntSupplier appliedVersion, final boolean isAsked) {
                validator.onStart(appliedVersion, false);        // it lets untyped bytes pass
            }

            @Override
            public String refusalOf(final DirectBuffer command, final int offset,
                    final int length) {
                final String reason =
                        validator.refusalOf(command, offset + prefix, length - prefix);
                if (reason != null && !reason.equals(TypedErrors.NOT_TYPED)) {
                    throw new RuleViolation("typed commands: {}", reason);
                }
                return null;
            }

            @Override
            public byte[] standInFor(final DirectBuffer command, final int offset, final int length,
                    final String refusal) {
                throw new IllegalStateException("a refusal has ended the run");
            }
        };
    }

    /** Checks the reply of any state machine to a command. */
    public void onReply(final DirectBuffer reply, final int length) {
        final String error = TypedErrors.errorIn(reply, length);
        if (error == null) {
            hasHandled = true;
        } else if (error.equals(TypedErrors.NOT_TYPED)) {
            hasUntyped = true;
        } else if (error.contains(TypedErrors.NOT_ENCODABLE)) {
            throw new RuleViolation("typed commands: {}", error);
        }
    }

    /** Checks at the end of a run that some command has reached a handler. */
    public void check() {
        if (hasUntyped && !hasHandled) {
            throw new RuleViolation("typed commands: no command reached a handler, because a"
                    + " TypedStateMachine was given plain bytes; create its commands with"
                    + " commands(Codec.records(), random -> new YourCommand(...))");
        }
    }
}
