package io.quorate.node;

/**
 * The state machine threw an exception as it applied a committed entry, so the member has stopped:
 * its state may differ from that of the others. The same entry stops the other members too, unless
 * the cause is local.
 */
public final class ApplyException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    private final long index;

    /** Describes the entry at which the state machine failed. */
    public ApplyException(final long index, final long term, final boolean isOfSession,
            final int length, final Throwable reason) {
        super("the state machine failed at entry " + index + " (term " + term + ", a command "
                + (isOfSession ? "of a session" : "without a session") + ", " + length
                + " bytes): " + describe(reason)
                + "; if no member can execute it, see"
                + " docs/operate/repair.md#skip-a-command for how to skip it", reason);
        this.index = index;
    }

    /** Describes the timer at which the state machine failed, and the entry that let it expire. */
    public ApplyException(final long index, final long timer, final Throwable reason) {
        super("the state machine failed when timer " + timer + " expired at entry " + index + ": "
                + describe(reason) + "; if no member can execute it, see"
                + " docs/operate/repair.md#skip-a-command for how to hold it as"
                + " " + index + "+timers and skip it with --timers", reason);
        this.index = index;
    }

    /** The entry that was not applied. */
    public long index() {
        return index;
    }

    /**
     * The exception and its message; its class alone if the message cannot be read.
     *
     * @hidden
     */
    public static String describe(final Throwable reason) {
        try {
            return reason.toString();
        } catch (final RuntimeException | StackOverflowError e) {
            return reason.getClass().getName();
        }
    }
}
