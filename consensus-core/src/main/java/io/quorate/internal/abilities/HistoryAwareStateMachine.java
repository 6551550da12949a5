package io.quorate.internal.abilities;

/**
 * Optional: a {@code StateMachine} that implements this can read what the node knows of the present
 * history. Locks need that to keep clear of the owners and tokens of a lost one.
 *
 * <p>The node keeps this knowledge itself, so it is the same on all members even if their state
 * machines began to ask for it at different entries.
 */
public interface HistoryAwareStateMachine {
    /** The present history, as of the entry that is being applied. For the node's thread. */
    interface History {
        /**
         * A number that no other history has. It is 0 until the first new history begins under wire
         * version 6, and 2^61 to 2^62 from then on.
         */
        long id();

        /**
         * What to add to the log's date to get a time that no lost history has reached. It never
         * falls.
         */
        long leadMs();

        /** What to add to that time to pass the floors that restores have named. */
        default long floorLeadMs() {
            return 0;
        }

        /** The log's time since this history began; time without a leader does not count. */
        long ageMs();

        /** The {@code locks.max-timeout} of the leader that began this history. */
        long lockWaitMs();

        /** This member's own {@code locks.max-timeout}. Only queries may depend on it. */
        long ownLockTimeoutMsMax();
    }

    /** Called once, before any command. */
    void useHistory(History history);
}
