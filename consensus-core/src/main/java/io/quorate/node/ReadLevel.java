package io.quorate.node;

/**
 * How current the result of a read must be, from the strongest to the cheapest level. Every member
 * serves all of them.
 */
public enum ReadLevel {
    /**
     * Sees every command that was answered before the read was submitted. A heartbeat round
     * confirms the leader; all reads that wait share it. The default.
     */
    LINEARIZABLE(1),
    /**
     * The same, provided that the rates of the members' clocks differ by no more than the
     * configured bound. A leader with a lease answers without a heartbeat round; without a lease it
     * uses {@link #LINEARIZABLE}. A host that may be a virtual machine holds no lease, unless
     * {@code lease.trust-clock} is set.
     */
    LEASE(2),
    /**
     * Sees every command that was answered longer than {@code read.staleness} before the read was
     * submitted, by this node's clock.
     */
    BOUNDED(3),
    /** Sees what this node has applied, which may be old. Later reads never see less. */
    LOCAL(4);

    private static final ReadLevel[] VALUES = values();

    private final int code;

    ReadLevel(final int code) {
        this.code = code;
    }

    /** Returns the level's number in records and on the wire, starting at 1. */
    public int code() {
        return code;
    }

    /**
     * Whether a follower must ask the leader before it answers.
     *
     * @hidden
     */
    public boolean needsLeader() {
        return this == LINEARIZABLE || this == LEASE;
    }

    /** The level with that number; null if there is none. */
    public static ReadLevel ofCode(final int code) {
        return code >= 1 && code <= VALUES.length ? VALUES[code - 1] : null;
    }
}
