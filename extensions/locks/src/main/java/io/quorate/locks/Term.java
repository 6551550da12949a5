package io.quorate.locks;

/** One period of leadership. Any thread may call it. */
public final class Term {
    private final LockRequest claim;
    private final Condition condition;
    private final Session session;

    Term(final LockRequest claim, final Session session) {
        this.session = session;
        this.claim = claim;
        condition = new Condition(claim.name, claim.token());
    }

    /** The fencing token: higher than that of every earlier term. */
    public long token() {
        return condition.token();
    }

    /** Returns a condition that makes the cluster accept a write only while this term lasts. */
    public Condition condition() {
        return condition;
    }

    /**
     * Returns the session that holds this term. After a loss that is not the one on which
     * {@link Session#lead} was called, so use it to put keys and take locks. Do not close it unless
     * you mean to stop: closing either of the two closes both.
     */
    public Session session() {
        return session;
    }

    /**
     * Whether the term still lasts. It may end unnoticed in a pause right after this call.
     *
     * <p>If all connections by which members watch this process have ended, they may have taken it
     * for dead. This call then waits until the cluster confirms the session, or the term ends.
     */
    public boolean isValid() {
        return claim.isTrusted();
    }

    @Override
    public String toString() {
        return "term " + token() + " of '" + claim.name + "'";
    }
}
