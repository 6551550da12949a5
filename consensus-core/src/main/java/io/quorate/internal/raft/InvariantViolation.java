package io.quorate.internal.raft;

/** A rule of Raft was violated, by a bug or by damaged memory. The node stops. */
public final class InvariantViolation extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The message names the rule and the state of the member. */
    public InvariantViolation(final String message) {
        super(message);
    }
}
