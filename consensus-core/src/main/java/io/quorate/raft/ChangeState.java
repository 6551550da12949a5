package io.quorate.raft;

/** The progress of the newest change of members that this leader has started. */
public enum ChangeState {
    /** There was none in this term. */
    NONE,
    /** New voters receive the log; the voters have not changed yet. */
    CATCHING_UP,
    /** Both majorities are needed, or the new configuration is not committed yet. */
    JOINT,
    /** The new configuration is committed. */
    DONE,
    /** Given up before the voters changed, as too few kept up; new members remain as learners. */
    ABORTED,
    /**
     * This member no longer leads. Its successor completes a joint configuration, or drops the
     * change.
     */
    LOST;

    /** Whether the membership change is still in progress. */
    public boolean isUnderWay() {
        return this == CATCHING_UP || this == JOINT;
    }
}
