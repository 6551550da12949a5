package io.quorate.server.cli;

import io.quorate.server.BadInputException;
import io.quorate.server.ExitCode;

/**
 * Why a client verb was not done. JSON has the name as {@code error}. The code of its own is used
 * with {@code --json} or {@code --exit-codes}; without them, each code above 2 becomes 1. Names and
 * codes are stable.
 */
public enum CommandFailureCode {
    /** Any other reason; the message tells it. */
    FAILED(ExitCode.FAILED),
    /** The words or the file are wrong. */
    BAD_INPUT(ExitCode.BAD_INPUT),
    /** The store has no such key. */
    NO_SUCH_KEY(4),
    /** No member leads, or none answers; nothing was done. */
    NO_LEADER(5),
    /** A member that was asked does not answer. */
    MEMBER_DOWN(6),
    /** The value is not the expected one. */
    MISMATCH(7),
    /** The request may or may not have taken effect. */
    IN_DOUBT(8),
    /** A lock was lost, or not granted in time. */
    NOT_LOCKED(9),
    /** The key of the file lacks the right; nothing was done. */
    MISSING_RIGHT(10),
    /** A member keeps its old list of keys because it has refused the newest one. */
    LIST_REFUSED(11);

    private final int code;

    CommandFailureCode(final int code) {
        this.code = code;
    }

    public static CommandFailureCode of(final Throwable thrown) {
        return thrown instanceof CommandFailedException notDone ? notDone.failure()
                : thrown instanceof BadInputException ? BAD_INPUT : FAILED;
    }

    public int exitCode(final boolean isDetailed) {
        return isDetailed || this == BAD_INPUT ? code : ExitCode.FAILED;
    }
}
