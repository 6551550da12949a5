package io.quorate.port;

/**
 * Optional: a {@link StateMachine} that implements this learns when its cluster goes on from an
 * earlier state: after a recovery that may have lost entries, or from a backup. Commands that were
 * acknowledged may be missing then, and clients may remember what the state never had. Log indexes
 * are used again, so a number that was derived from one may be issued twice.
 */
public interface HistoryListener {
    /**
     * Called when the cluster continues from an earlier state, after a recovery or restore. All
     * members call it between the same two commands, so it may change state and timers. One
     * recovery may cause several calls, with no command between them.
     */
    void onNewHistory();
}
