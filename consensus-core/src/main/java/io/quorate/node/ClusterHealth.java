package io.quorate.node;

import io.quorate.internal.raft.ExecutionComparison;
import io.quorate.internal.raft.Raft;

/**
 * The health of a cluster as its leader sees it and tells its followers. An {@link Explanation}
 * gives the reasons.
 */
public enum ClusterHealth {
    /** There is a leader, and all voters are connected and up to date. */
    GREEN("all voters are up to date"),
    /** There is a leader and a quorum, but some voter is missing, behind or has diverged. */
    YELLOW("some voter is missing or behind"),
    /**
     * No leader is known, so nothing can be committed; or this member has stopped; or members have
     * executed the log differently, and no majority has decided which is right.
     */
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
        final ExecutionComparison comparison = raft.comparison();
        if (raft.leaderId() == 0 || comparison.dispute() != null) {
            return RED;
        }
        return raft.troubles().isDegraded() || comparison.divergence() != null
                || comparison.divergedPeer() != 0 ? YELLOW : GREEN;
    }

    /** Returns a sentence that explains this health state. */
    public String sentence() {
        return sentence;
    }
}
