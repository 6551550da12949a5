package io.quorate.locks;

/**
 * What a process does while it leads; see {@link Session#lead}.
 *
 * <p>An exception is logged as a warning, except for the normal ways for a term to end: an
 * {@link InterruptedException}, an interrupted call of the {@link Store}, and a
 * {@link LockLostException}.
 *
 * <p>Closing the registration or the session waits for the leader to return. It waits for one
 * session timeout at most, because the leader might itself be waiting for the closing thread. It
 * does not wait for a leader that has called {@link System#exit}.
 */
@FunctionalInterface
public interface Leader {
    /**
     * Does the leader's work for one term, on a thread of its own. When the term ends, the thread
     * is interrupted and this method should return. Returning earlier, or throwing, gives up the
     * leadership.
     */
    void lead(Term term) throws Exception;
}
