package io.quorate.node;

/** The outcome of a command or a read that was submitted to a node. */
public enum Outcome {
    /** Accepted for now; exactly one of the other outcomes follows as its {@link Answer}. */
    ACCEPTED(1),
    /** Committed, applied here, and answered by the state machine. */
    COMMITTED(2),
    /** Refused, as this node does not lead. The answer names the leader if it is known. */
    NOT_LEADER(3),
    /** Refused for now, as too much is unanswered, uncommitted or unapplied. Try again. */
    BACK_PRESSURED(4),
    /**
     * Unknown: the command may or may not be committed. Its leader lost leadership, or the node
     * stopped.
     */
    INDETERMINATE(5),
    /**
     * Refused for good: longer than {@link Submitter#maxCommandLength}; or, with a reply that says
     * so, more than {@code max-state} leaves room for.
     */
    TOO_LARGE(6),
    /** Refused for good: the node has stopped. */
    STOPPED(7),
    /** Refused for good and not executed: the session has ended or never existed. */
    SESSION_EXPIRED(8),
    /** No session was opened, as the largest number of sessions is open. */
    SESSIONS_FULL(9),
    /** Not executed: the number is neither the next of its session nor one whose reply is kept. */
    OUT_OF_SEQUENCE(10),
    /**
     * Refused for good: this node or its state machine does not know such a request, or the cluster
     * has agreed to skip that command.
     */
    UNSUPPORTED(11),
    /** A read was answered by the state machine, at the level that was asked for. */
    ANSWERED(12),
    /**
     * Refused for now and not executed: a circuit {@link Breaker} tripped. Try again after a while.
     */
    OVERLOADED(13),
    /**
     * An administrative request was refused, a read failed in the state machine, or the leader
     * cannot decode a typed command. The reply gives the reason in words.
     */
    REFUSED(14),
    /**
     * Committed and executed, but without a reply, as it was longer than {@code max-reply}. If
     * there was no room for it instead, the reason stands in its place, in words.
     * Submitting the command again would execute it again.
     */
    ANSWER_TOO_LONG(15);

    private static final Outcome[] VALUES = values();

    private final int code;

    Outcome(final int code) {
        this.code = code;
    }

    /** Whether the command was executed, or the read answered. */
    public boolean isDone() {
        return this == COMMITTED || this == ANSWERED || this == ANSWER_TOO_LONG;
    }

    /** Returns the outcome's number in records and on the wire, starting at 1. */
    public int code() {
        return code;
    }

    /** The outcome with that number; null if there is none. */
    public static Outcome ofCode(final int code) {
        return code >= 1 && code <= VALUES.length ? VALUES[code - 1] : null;
    }
}
