package io.quorate.port;

/**
 * A transport cannot be opened, or has failed permanently. The message is one sentence for the
 * user: what is wrong, where, and what to do.
 */
public final class TransportException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a sentence for the user. */
    public TransportException(final String message) {
        super(message);
    }

    /** Creates an exception with a sentence for the user, and its cause. */
    public TransportException(final String message, final Throwable cause) {
        super(message, cause);
    }
}
