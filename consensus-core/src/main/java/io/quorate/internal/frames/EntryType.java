package io.quorate.internal.frames;

/** The types of log entries. */
public final class EntryType {
    /**
     * The first entry of a new leader, with which entries of earlier terms can commit (§8). With a
     * payload it is the {@link UpgradeEntry}.
     */
    public static final int NO_OP = 1;
    /** A command for the state machine. */
    public static final int COMMAND = 2;
    /** The members of the cluster. */
    public static final int CONFIGURATION = 3;
    /** Opens a client session, whose id is the entry's index. */
    public static final int SESSION_OPEN = 4;
    /** A command of a session, to be executed exactly once. */
    public static final int SESSION_COMMAND = 5;
    /** Closes a session. */
    public static final int SESSION_CLOSE = 6;
    /** Keeps a session open. */
    public static final int SESSION_KEEP_ALIVE = 7;
    /** An operator's decision that no member executes the entry whose index is the payload. */
    public static final int SKIP = 8;
    /** Sets the log's date, in an upgraded cluster: a {@link WallClockEntry}. */
    public static final int DATE = 16;

    private EntryType() {
    }

    /** Whether this build supports a frame with {@code count} entries of {@code type}. */
    public static boolean isKnown(final int type, final int count) {
        return (type >= NO_OP && type <= SKIP || type == DATE)
                && (count == 1 || type == COMMAND || type == SESSION_COMMAND);
    }
}
