package io.quorate.locks;

/** Thrown by the calls of a session that has ended. Close it, and open a new one. */
public final class SessionLostException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean isUnanswered;

    SessionLostException(final String message, final boolean isUnanswered) {
        super(message);
        this.isUnanswered = isUnanswered;
    }

    /**
     * Whether the session has ended because the cluster did not answer in time.
     *
     * @hidden
     */
    public boolean isUnanswered() {
        return isUnanswered;
    }
}
