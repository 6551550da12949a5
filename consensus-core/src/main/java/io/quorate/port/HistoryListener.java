package io.quorate.port;

/**
 * Optional: a {@link StateMachine} that implements this learns when its cluster goes on from an
 * earlier state: after the recovery from a lost majority, or from a back-up. Commands that were
 * acknowledged may be missing then, and clients may remember what the state never had.
 */
public interface HistoryListener {
    /**
     * Called when the cluster continues from an earlier state, after a recovery or restore. All
     * members call it between the same two commands, so it may change state and timers.
     */
    void onNewHistory();
}
