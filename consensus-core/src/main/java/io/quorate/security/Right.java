package io.quorate.security;

import java.util.Locale;

/** What the holder of a key may do. Each right includes those before it. */
public enum Right {
    /** Queries the state machine, and asks for status and members. */
    READ,
    /** Opens sessions and submits commands. */
    WRITE,
    /** Changes the members and the leader, takes snapshots, upgrades, and all else of operators. */
    ADMIN,
    /** Takes part in the cluster. A member may do all, since each one may lead. */
    MEMBER;

    /** Whether this right allows all that the other one allows. */
    public boolean includes(final Right other) {
        return compareTo(other) >= 0;
    }

    /**
     * Returns this right's number on the wire, counted from 1.
     *
     * @hidden
     */
    @SuppressWarnings("EnumOrdinal")
    public int code() {
        return ordinal() + 1;
    }

    /**
     * The right with that number; null if there is none.
     *
     * @hidden
     */
    public static Right ofCode(final long code) {
        return code >= 1 && code <= values().length ? values()[(int) code - 1] : null;
    }

    /** Returns this right's name in a list of keys. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
