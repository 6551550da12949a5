package io.quorate.client;

import io.quorate.node.Outcome;

/**
 * Thrown for a call that failed, or that may have been executed. {@link #outcome} tells what became
 * of it; the subclass tells what to do next, and the message names the kind of call and who was
 * asked.
 */
public sealed class ClientException extends RuntimeException permits NoLeaderException,
        NobodyAnsweredException, OverloadedException, InDoubtException, QueryFailedException,
        ReplyTooLongException, NotAllowedException, MissingRightException {
    private static final long serialVersionUID = 1L;

    private final Outcome outcome;

    ClientException(final Outcome outcome, final String explanation) {
        super(outcome + ": " + explanation);
        this.outcome = outcome;
    }

    /** How the call ended; never {@link Outcome#COMMITTED}. */
    public Outcome outcome() {
        return outcome;
    }
}
