package io.quorate.internal.messages;

/**
 * What a member knows of the entry before which {@code hold-entries} makes it pause, from this run
 * and its earlier ones. It has three bits in {@link AppendReply}.
 */
public enum HeldEntryState {
    /** The member runs a build that keeps no record, or did so while it had the entry. */
    UNKNOWN,
    /** The member does not pause before that entry. */
    NOT_PAUSED,
    /** Its state machine has never got that far. */
    UNTRIED,
    /** Its state machine has failed or hung at the entry's command. */
    COMMAND_FAILED,
    /** Its state machine has failed or hung at a timer that expires with the entry. */
    TIMER_FAILED,
    /** Its state machine has executed the entry successfully. */
    EXECUTED;

    private static final HeldEntryState[] ALL = values();

    @SuppressWarnings("EnumOrdinal")
    int code() {
        return ordinal();
    }

    static HeldEntryState of(final int code) {
        return code < ALL.length ? ALL[code] : UNKNOWN;
    }
}
