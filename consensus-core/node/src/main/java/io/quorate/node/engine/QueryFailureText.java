package io.quorate.node.engine;

/** Describes to the client why its query failed. Allocates. */
public final class QueryFailureText {
    private QueryFailureText() {
    }

    /** Returns the error text for a query in which the state machine threw {@code reason}. */
    static String thrown(final Throwable reason) {
        final StackTraceElement[] trace = reason.getStackTrace();
        return "the state machine threw " + describe(reason)
                + (trace.length == 0 ? "" : " at " + trace[0]) + " as it read";
    }

    /** Returns the error text for a reply length that is negative or above {@code longest}. */
    static String length(final int length, final int longest) {
        return length < 0
                ? "the state machine returned " + length + ", which is no length of an answer"
                : "the answer has " + length + " bytes, above max-reply (" + longest
                        + "): ask for less, or raise it";
    }

    /** The exception and its message; its class alone if the message cannot be read. */
    public static String describe(final Throwable reason) {
        try {
            return reason.toString();
        } catch (final RuntimeException | StackOverflowError e) {
            return reason.getClass().getName();
        }
    }
}
