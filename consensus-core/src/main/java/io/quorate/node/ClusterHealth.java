package io.quorate.node;

import io.quorate.internal.raft.Raft;

/**
 * The health of a cluster as its leader sees it and tells its followers. An {@link Explanation}
 * gives the reasons.
 */
public enum ClusterHealth {
    /** There is a leader, and all voters are connected and up to date. */
    GREEN("all voters are up to date"),
    /** There is a leader and a quorum, but some voter is missing or behind. */
    YELLOW("some voter is missing or behind"),
    /** No leader is known, so nothing can be committed; or this member has stopped. */
    RED("no leader is known");

    private final String sentence;

    ClusterHealth(final String sentence) {
        this.sentence = sentence;
    }

    /**
     * Returns the health as that member sees it.
     *
     * @hidden
     */
    @SuppressWarnings("exports")
    public static ClusterHealth of(final Raft raft) {
        if (raft.leaderId() == 0) {
            return RED;
        }
        return raft.troubles().isDegraded() ? YELLOW : GREEN;
    }

    /** Returns a sentence that explains this health state. */
    public String sentence() {
        return sentence;
    }
}
