package io.quorate.client;

import io.quorate.node.Outcome;
import io.quorate.security.Right;

/**
 * Thrown when the client's key lacks the right to a call, or the call needs a key and the client
 * has none. Nothing was executed. The call fails again until the members' lists of keys change.
 */
public final class MissingRightException extends ClientException {
    private static final long serialVersionUID = 1L;

    private final Right right;

    /**
     * Creates it without a list of the members that were asked.
     *
     * @hidden
     */
    public MissingRightException(final Right right, final String explanation) {
        this(right, explanation, "");
    }

    MissingRightException(final Right right, final String explanation, final String where) {
        super(Outcome.REFUSED, explanation, where);
        this.right = right;
    }

    /** The right that the call needs. */
    public Right right() {
        return right;
    }
}
