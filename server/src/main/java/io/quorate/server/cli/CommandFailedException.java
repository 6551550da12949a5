package io.quorate.server.cli;

import io.quorate.client.ClientException;
import io.quorate.client.MissingRightException;
import io.quorate.client.NotAllowedException;
import io.quorate.client.SeveralClustersException;
import io.quorate.raft.RefusalReason;

/** A client verb was not done. The message is one sentence: why, and what to do. */
public final class CommandFailedException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    private final CommandFailureCode failure;
    private final ClientException call;          // not the cause, which would be printed again

    public CommandFailedException(final CommandFailureCode failure, final String sentence) {
        this(failure, sentence, null);
    }

    private CommandFailedException(final CommandFailureCode failure, final String sentence,
            final ClientException call) {
        super(sentence);
        this.call = call;
        this.failure = failure;
    }

    /** Creates the exception for a client call that failed with {@code refusal}. */
    public static CommandFailedException of(final ClientException refusal) {
        return of(refusal, refusal.getMessage());
    }

    /** Creates that exception with another message. */
    public static CommandFailedException of(final ClientException refusal, final String sentence) {
        return new CommandFailedException(codeOf(refusal), sentence, refusal);
    }

    private static CommandFailureCode codeOf(final ClientException failure) {
        return switch (failure) {
            case SeveralClustersException _ -> CommandFailureCode.BAD_INPUT;
            case MissingRightException _ -> CommandFailureCode.MISSING_RIGHT;
            case NotAllowedException refusal when refusal.reason() == RefusalReason.LOST ->
                CommandFailureCode.IN_DOUBT;
            default -> switch (failure.outcome()) {
                case NOT_LEADER -> CommandFailureCode.NO_LEADER;
                case INDETERMINATE -> CommandFailureCode.IN_DOUBT;
                default -> CommandFailureCode.FAILED;
            };
        };
    }

    public CommandFailureCode failure() {
        return failure;
    }

    /** Returns the exception of the call that failed; null if there was another reason. */
    public ClientException call() {
        return call;
    }
}
