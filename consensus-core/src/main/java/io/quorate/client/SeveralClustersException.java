package io.quorate.client;

import io.quorate.node.Outcome;

/**
 * Thrown when a client's addresses lead to two clusters, or to two recoveries of one, and nothing
 * says which is meant. Nothing was executed. The message names the members on both sides.
 */
public final class SeveralClustersException extends ClientException {
    private static final long serialVersionUID = 1L;

    SeveralClustersException(final String conflict) {
        super(Outcome.NOT_LEADER, conflict);
    }
}
