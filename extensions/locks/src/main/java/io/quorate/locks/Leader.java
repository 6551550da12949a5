package io.quorate.locks;

/** What a process does while it leads; see {@link Session#lead}. */
@FunctionalInterface
public interface Leader {
    /**
     * Does the leader's work for one term, on a thread of its own. When the term ends, the thread
     * is interrupted and this method should return. Returning earlier, or throwing, gives up the
     * leadership.
     */
    void lead(Term term) throws Exception;
}
