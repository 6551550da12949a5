package io.quorate.raft;

/** The outcome of a transfer of leadership. */
public enum TransferOutcome {
    /** The target receives the rest of the log, or has been told to start an election. */
    UNDER_WAY,
    /** The target leads. */
    DONE,
    /**
     * It took longer than the shortest election timeout, or the target is being removed: this
     * member goes on leading, in the same term.
     */
    ABORTED,
    /**
     * This member no longer leads, but another than the target does, or nobody did within the
     * longest election timeout.
     */
    LOST
}
