package io.quorate.server.cli;

/**
 * Why a client verb was not done. JSON has the name as {@code error}. Names and codes are stable.
 * The manual's table is generated from the comments of the constants.
 */
public enum CommandFailureCode {
    /** The request was refused, or failed for a reason that has no code of its own. */
    FAILED(ExitCode.FAILED),
    /** The arguments or the configuration file are wrong. Nothing was done. */
    BAD_INPUT(ExitCode.BAD_INPUT),
    /** The store does not have the key. */
    NO_SUCH_KEY(4),
    /** The cluster has no leader, or no member answers. Nothing was done. */
    NO_LEADER(5),
    /** A member that the client had to ask does not answer. */
    MEMBER_DOWN(6),
    /** {@code cas} (compare-and-set) found a value other than the expected one. */
    MISMATCH(7),
    /** The request may or may not have taken effect, or only a part of it has. */
    IN_DOUBT(8),
    /** A lock was not granted. The program was not started. */
    NOT_LOCKED(9),
    /** The client's key does not have the right that the request needs. Nothing was done. */
    MISSING_RIGHT(10),
    /** A member keeps its old list of keys because it has refused the newest one. */
    LIST_REFUSED(11),
    /** Members are of different clusters or recoveries, or have executed the log differently. */
    DISAGREEMENT(12);

    private final int code;

    CommandFailureCode(final int code) {
        this.code = code;
    }

    public static CommandFailureCode of(final Throwable thrown) {
        return thrown instanceof CommandFailedException notDone ? notDone.failure()
                : thrown instanceof BadInputException ? BAD_INPUT : FAILED;
    }

    public int exitCode() {
        return code;
    }
}
