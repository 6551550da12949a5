package io.quorate.locks;

/** Thrown when a lock is no longer held, or a write was refused for that reason. */
public final class LockLostException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    LockLostException(final String message) {
        super(message);
    }
}
