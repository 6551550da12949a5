package io.quorate.client;

import io.quorate.node.Outcome;

/**
 * Thrown when a command was executed, but its reply is longer than the members' {@code max-reply},
 * or there was no room for it. Submitting it again would execute it again: raise the limit that the
 * message names, or read the result.
 */
public final class ReplyTooLongException extends ClientException {
    private static final long serialVersionUID = 1L;
    private static final String ABOVE_MAX_REPLY = "its reply was lost because it is longer than the"
            + " members' max-reply; raise max-reply";

    private final long index;

    /** @param reason in the member's words; empty if the reply is longer than {@code max-reply} */
    ReplyTooLongException(final long index, final String reason, final String where) {
        super(Outcome.ANSWER_TOO_LONG, "the command was executed at index " + index + ", but "
                + (reason.isEmpty() ? ABOVE_MAX_REPLY : reason) + where);
        this.index = index;
    }

    /** The index of the command in the log. */
    public long index() {
        return index;
    }
}
