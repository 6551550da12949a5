package io.quorate.internal.messages;

/** Why a leader cannot count on a member. It has three bits in {@link AppendEntries}. */
public enum MemberProblem {
    /** Nothing is wrong. */
    NONE,
    /** A voter has not answered for the shortest election timeout. */
    SILENT,
    /** A voter has not applied entries that were committed that long ago, or hangs in a call. */
    BEHIND,
    /** A member answers with another storage than the one that the log names. */
    DISPLACED,
    /** A member answers heartbeats, and has received none of the entries that it lacks so long. */
    STARVED;

    private static final MemberProblem[] ALL = values();

    @SuppressWarnings("EnumOrdinal")
    int code() {
        return ordinal();
    }

    static MemberProblem of(final int code) {
        return ALL[code];
    }
}
