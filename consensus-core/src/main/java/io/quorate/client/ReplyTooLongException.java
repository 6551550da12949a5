package io.quorate.client;

import io.quorate.node.Outcome;

/**
 * Thrown when a command was executed, but its reply is longer than the members' {@code max-reply}.
 * Submitting it again would execute it again: raise {@code max-reply}, or read the result.
 */
public final class ReplyTooLongException extends ClientException {
    private static final long serialVersionUID = 1L;

    private final long index;

    ReplyTooLongException(final long index, final String where) {
        super(Outcome.ANSWER_TOO_LONG, "the command was executed at index " + index
                + ", but its reply is longer than the members' max-reply, and lost; raise it"
                + where);
        this.index = index;
    }

    /** The index of the command in the log. */
    public long index() {
        return index;
    }
}
