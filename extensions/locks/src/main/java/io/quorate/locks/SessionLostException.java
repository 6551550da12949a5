package io.quorate.locks;

/** Thrown by the calls of a session that has ended. Close it, and open a new one. */
public final class SessionLostException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    SessionLostException(final String message) {
        super(message);
    }
}
