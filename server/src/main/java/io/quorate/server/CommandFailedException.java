package io.quorate.server;

import io.quorate.client.ClientException;
import io.quorate.client.MissingRightException;

/** A client verb was not done. The message is one sentence: why, and what to do. */
final class CommandFailedException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    private final CommandFailureCode failure;

    CommandFailedException(final CommandFailureCode failure, final String sentence) {
        super(sentence);
        this.failure = failure;
    }

    /** Creates the exception for a client call that failed with {@code refusal}. */
    static CommandFailedException of(final ClientException refusal) {
        return new CommandFailedException(switch (refusal.outcome()) {
            case NOT_LEADER -> CommandFailureCode.NO_LEADER;
            case INDETERMINATE -> CommandFailureCode.IN_DOUBT;
            default -> refusal instanceof MissingRightException ? CommandFailureCode.MISSING_RIGHT
                    : CommandFailureCode.FAILED;
        }, refusal.getMessage());
    }

    CommandFailureCode failure() {
        return failure;
    }
}
