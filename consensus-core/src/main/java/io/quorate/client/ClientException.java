package io.quorate.client;

import io.quorate.node.Outcome;
import io.quorate.node.Reply;
import io.quorate.wire.ClientRequest;

/**
 * Thrown for a call that failed, or that may have been executed. {@link #outcome} tells what became
 * of it; the subclass tells what to do next, and the message names who was asked.
 */
public sealed class ClientException extends RuntimeException permits NoLeaderException,
        NobodyAnsweredException, OverloadedException, InDoubtException, QueryFailedException,
        ReplyTooLongException {
    private static final long serialVersionUID = 1L;

    private final Outcome outcome;

    ClientException(final Outcome outcome, final String explanation) {
        super(outcome + ": " + explanation);
        this.outcome = outcome;
    }

    /**
     * Creates the exception for a reply that is no success.
     *
     * @param kind  the kind of the request: {@link ClientRequest#COMMAND} and so on
     * @param asked the members that this client asks, and what they last said
     */
    static ClientException of(final int kind, final Reply reply, final AskedMembers asked) {
        return switch (reply.outcome()) {
            case NOT_LEADER -> asked.hasAnyAnswered() ? new NoLeaderException(asked)
                    : new NobodyAnsweredException(asked);
            case INDETERMINATE -> new InDoubtException(asked);
            case OVERLOADED -> new OverloadedException(reply.overload());
            case ANSWER_TOO_LONG -> new ReplyTooLongException(reply.index());
            case REFUSED -> kind == ClientRequest.READ ? new QueryFailedException(reply.text())
                    : new ClientException(Outcome.REFUSED, reply.text());
            case UNSUPPORTED -> new ClientException(Outcome.UNSUPPORTED, unsupported(kind));
            default -> new ClientException(reply.outcome(), explain(reply.outcome(), reply));
        };
    }

    private static String unsupported(final int kind) {
        return switch (kind) {
            case ClientRequest.COMMAND -> "the cluster has agreed to skip this command, and has not"
                    + " executed it";
            case ClientRequest.READ -> "the state machine answers no queries; implement"
                    + " StateMachine.query";
            default -> "the member does not know such a request; update it";
        };
    }

    private static String explain(final Outcome outcome, final Reply reply) {
        return switch (outcome) {
            case BACK_PRESSURED -> "too much is unanswered; wait for some of it, then try again";
            case SESSIONS_FULL -> "the cluster has as many sessions as it may have; close some, or"
                    + " raise session.max";
            case TOO_LARGE -> "the command is longer than the cluster's max-command";
            case STOPPED -> "the client is closed, and nothing was executed";
            default -> "nothing was executed" + (reply.bytes().length == 0 ? ""
                    : ": " + reply.text());
        };
    }

    /** How the call ended; never {@link Outcome#COMMITTED}. */
    public Outcome outcome() {
        return outcome;
    }
}
