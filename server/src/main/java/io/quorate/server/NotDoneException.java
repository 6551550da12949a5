package io.quorate.server;

import io.quorate.client.ClientException;
import io.quorate.client.MissingRightException;

/** A client verb was not done. The message is one sentence: why, and what to do. */
final class NotDoneException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    private final Failure failure;

    NotDoneException(final Failure failure, final String sentence) {
        super(sentence);
        this.failure = failure;
    }

    /** Creates the exception for a client call that failed with {@code refusal}. */
    static NotDoneException of(final ClientException refusal) {
        return new NotDoneException(switch (refusal.outcome()) {
            case NOT_LEADER -> Failure.NO_LEADER;
            case INDETERMINATE -> Failure.IN_DOUBT;
            default -> refusal instanceof MissingRightException ? Failure.MISSING_RIGHT
                    : Failure.FAILED;
        }, refusal.getMessage());
    }

    Failure failure() {
        return failure;
    }
}
