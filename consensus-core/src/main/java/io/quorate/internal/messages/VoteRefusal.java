package io.quorate.internal.messages;

/** Why a voter refused its vote. Only a candidate with an empty log tells the reasons apart. */
public enum VoteRefusal {
    /** The vote was granted, or no reason was given. */
    NONE("does not say why"),
    /** The candidate's log is less up to date than the voter's (§5.4.1). */
    LOG_BEHIND("has a newer log"),
    /** The voter has voted for another candidate in this term, or knows a newer term (§5.2). */
    VOTED("has voted for another member, or knows a newer term"),
    /** The voter leads, or has recently received a message from a leader (thesis §4.2.3). */
    HEARS_LEADER("still has a leader"),
    /** The voter has promised its leader not to vote for others (thesis §6.4.1). */
    PROMISED("has promised not to vote for others"),
    /** The voter is not a member yet, by its own log (thesis §4.2.1). */
    NOT_NAMED("has not joined yet, so its own log does not list it as a member"),
    /** Both logs are empty, and the candidate has not heard from all members yet. */
    ASKS_FIRST("also has an empty log, and waits until all members have answered"),
    /** Both logs are empty and another member has entries: a second cluster must not start. */
    ANOTHER_HAS_LOG("also has an empty log, but knows a member whose log has entries"),
    /** The voter's log is empty, and it was only asked whether it is. */
    ONLY_ASKED("also has an empty log"),
    /** The voter repairs its log, and the candidate may lack entries that it had acknowledged. */
    REPAIRING("is repairing its log, which may have been newer; ask it to explain"),
    /** The answer to an inquiry for a repair: the sender can restore what the asker has lost. */
    CAN_RESTORE("can restore this member"),
    /** The voter is empty and may have lost its disk, so it waits for an operator or a leader. */
    WAITS_FOR_ORDER("has an empty directory, and has no vote until a cluster is founded or a leader"
            + " takes it in");

    private static final VoteRefusal[] ALL = values();

    private final String sentence;

    VoteRefusal(final String sentence) {
        this.sentence = sentence;
    }

    /** Whether the refusal is temporary, so that the candidate should ask again. */
    public boolean isForAWhile() {
        return this == HEARS_LEADER || this == PROMISED || this == ASKS_FIRST;
    }

    /** Returns the reason as text that completes a sentence about the voter. */
    public String sentence() {
        return sentence;
    }

    @SuppressWarnings("EnumOrdinal")
    int code() {
        return ordinal();
    }

    static VoteRefusal of(final int code) {
        return code < ALL.length ? ALL[code] : NONE;
    }
}
