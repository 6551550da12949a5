package io.quorate.client;

import io.quorate.node.Outcome;

/**
 * Thrown for a call that failed, or that may have been executed. {@link #outcome} tells what became
 * of it; the subclass tells what to do next, and the message names the kind of call and who was
 * asked.
 *
 * <p>If the call ran out of time, the message lists all members. It says which of them refused a
 * request, did not answer or were not connected when the client last tried them. That attempt may
 * belong to an earlier call.
 */
public sealed class ClientException extends RuntimeException permits NoLeaderException,
        NobodyAnsweredException, OverloadedException,
        SeveralClustersException, InDoubtException, QueryFailedException,
        ReplyTooLongException, NotAllowedException, MissingRightException {
    private static final long serialVersionUID = 1L;

    private final Outcome outcome;
    private final String summary;

    ClientException(final Outcome outcome, final String explanation) {
        this(outcome, explanation, "");
    }

    ClientException(final Outcome outcome, final String explanation, final String where) {
        super(outcome + ": " + explanation + where);
        this.outcome = outcome;
        summary = outcome + ": " + explanation;
    }

    /** How the call ended; never {@link Outcome#COMMITTED}. */
    public Outcome outcome() {
        return outcome;
    }

    /**
     * Returns the message, for a refusal without who was asked, so that it can be grouped.
     *
     * @hidden
     */
    public String summary() {
        return summary;
    }
}
