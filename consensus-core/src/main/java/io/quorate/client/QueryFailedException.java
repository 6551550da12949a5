package io.quorate.client;

import io.quorate.node.Outcome;

/**
 * Thrown when a read failed in the state machine, or the state machine answers no queries. The
 * message has the reason.
 *
 * <p>It is also thrown if the reply exceeds a size limit, or the query outlasts the call timeout.
 */
public final class QueryFailedException extends ClientException {
    private static final long serialVersionUID = 1L;

    QueryFailedException(final Outcome outcome, final String reason) {
        super(outcome, reason);
    }
}
