package io.quorate.client;

import io.quorate.node.Outcome;

/**
 * Thrown when the leader refuses an operator's request, or gives it up: a change of members, a
 * transfer of leadership, the skip of an entry. The message has the leader's reason. The same
 * request fails again until that reason is gone.
 */
public final class NotAllowedException extends ClientException {
    private static final long serialVersionUID = 1L;

    NotAllowedException(final String explanation) {
        super(Outcome.REFUSED, explanation);
    }
}
