package io.quorate.security;

/**
 * A key or a list of keys that cannot be used. The message says which, why, and what to do. It
 * never quotes a file's text, which may be a secret in the wrong place.
 */
public final class KeyException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** With a sentence for the user. */
    public KeyException(final String message) {
        super(message);
    }

    /** With a sentence for the user and what led to it. */
    public KeyException(final String message, final Throwable cause) {
        super(message, cause);
    }
}
