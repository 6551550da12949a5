package io.quorate.raft;

/** The role of a member in a configuration. Its ordinal is its code on the wire and on disk. */
public enum MemberRole {
    /** Not a member: to be added, or removed. */
    NONE,
    /** Votes, counts for quorums and may lead. */
    VOTER,
    /** Receives the log without a vote, before it becomes a voter or after it was one. */
    LEARNER,
    /** Receives the log after all others, never with a vote; it serves reads. */
    OBSERVER;

    private static final MemberRole[] ALL = values();

    /** The role with that code. */
    static MemberRole ofCode(final int code) {
        if (code < 0 || code >= ALL.length) {
            throw new IllegalStateException("a configuration entry has the unknown role " + code);
        }
        return ALL[code];
    }

    /**
     * Returns the role's code in an encoded configuration.
     *
     * @hidden
     */
    @SuppressWarnings("EnumOrdinal")
    public byte code() {
        return (byte) ordinal();
    }
}
