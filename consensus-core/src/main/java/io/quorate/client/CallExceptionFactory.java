package io.quorate.client;

import io.quorate.internal.calls.CallKind;
import io.quorate.node.Outcome;
import io.quorate.node.Reply;
import io.quorate.raft.RefusalReason;
import io.quorate.security.Right;

/**
 * Chooses the exception for a reply that is no success, and its words.
 *
 * @param asked  the members that the client asks, and what they last said
 * @param target the member that was asked last
 */
record CallExceptionFactory(CallKind kind, Reply reply, MemberTable asked, int target) {
    /**
     * Creates the failed call's exception; {@code isClosed} means that the client closed before the
     * answer.
     */
    ClientException exception(final boolean isClosed) {
        return switch (outcome(isClosed)) {
            case NOT_LEADER -> unanswered(kind, asked);
            case INDETERMINATE -> new InDoubtException(kind, asked);
            case OVERLOADED -> new OverloadedException(reply.overload(),
                    reply.index() == Call.OF_CLIENT ? "this client has more calls than the cluster"
                            + " can answer within callTimeout, or than fit into its memory"
                            : String.valueOf(reply.overload()), where());
            case ANSWER_TOO_LONG ->
                new ReplyTooLongException(reply.index(), reply.text(), where());
            case REFUSED -> refused();
            case UNSUPPORTED -> unsupported();
            case STOPPED -> new ClientException(Outcome.STOPPED,
                    "the client is closed, and the " + kind + " was not executed");
            default -> new ClientException(reply.outcome(), explanation() + where());
        };
    }

    /** Creates the exception for a call that has found no leader. */
    static ClientException unanswered(final CallKind kind, final MemberTable asked) {
        final String conflict = asked.choice.conflict();
        return conflict != null ? new SeveralClustersException(conflict)
                : asked.hasAnyAnswered() ? new NoLeaderException(kind, asked)
                : new NobodyAnsweredException(kind, asked);
    }

    /**
     * Returns the outcome to report for a failed call. A call that is safe to repeat is never
     * reported as {@code INDETERMINATE}.
     */
    private Outcome outcome(final boolean isClosed) {
        if (reply.outcome() == Outcome.INDETERMINATE && kind.isRepeatable) {
            return isClosed ? Outcome.STOPPED : Outcome.NOT_LEADER;
        }
        return reply.outcome();
    }

    /**
     * Creates the exception for a refused call. The reply's index field names the right that the
     * caller lacked, or another reason.
     */
    private ClientException refused() {
        final Right missing = Right.ofCode(reply.index());
        if (missing != null) {
            return new MissingRightException(missing, reply.text(), where());
        }
        return kind == CallKind.READ || kind == CallKind.CHECK
                ? new QueryFailedException(Outcome.REFUSED, reply.text() + where())
                : new NotAllowedException(RefusalReason.ofCode(reply.index()), reply.leaderId(),
                        reply.text(), where());
    }

    private ClientException unsupported() {
        return switch (kind) {
            case READ -> new QueryFailedException(Outcome.UNSUPPORTED, "the state machine does not"
                    + " support queries; implement StateMachine.query" + where());
            case CHECK -> new ClientException(Outcome.UNSUPPORTED, "the state machine is not a"
                    + " TypedStateMachine; call it with bytes" + where());
            case COMMAND -> new ClientException(Outcome.UNSUPPORTED, "the cluster has agreed to"
                    + " skip this command, and has not executed it" + where());
            default -> new ClientException(Outcome.UNSUPPORTED,
                    "the member does not support this request; update the member to a newer build"
                            + where());
        };
    }

    private String explanation() {
        return switch (reply.outcome()) {
            case SESSIONS_FULL -> "the cluster has reached its limit of sessions; close some"
                    + " clients, or raise session.max";
            case TOO_LARGE -> reply.bytes().length > 0 ? reply.text() : "the " + kind
                    + " is longer than the cluster's max-command; send less, or raise max-command";
            default -> "nothing was executed"
                    + (reply.bytes().length == 0 ? "" : ": " + reply.text());
        };
    }

    private String where() {
        return " (" + kind + ", sent to " + asked.name(target) + ")";
    }
}
