package io.quorate.locks;

/** What a process does while it leads; see {@link Session#lead}. */
@FunctionalInterface
public interface Leader {
    /**
     * Leads for one term, on a thread of its own. The thread is interrupted when the term ends, and
     * should return then. Returning earlier, or throwing, lets the next in line lead.
     */
    void lead(Term term) throws Exception;
}
