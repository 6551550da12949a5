package io.quorate.typed;

/**
 * Thrown when a value cannot be encoded or decoded, or a member has no handler for it. The message
 * tells which value, and for a command whether it was executed.
 */
public final class CodecException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    CodecException(final String message) {
        super(message);
    }

    CodecException(final String message, final Throwable cause) {
        super(message + ": " + (cause instanceof CodecException ? cause.getMessage() : cause),
                cause);
    }
}
