package io.quorate.locks;

/** One period of leadership. Any thread may call it. */
public final class Term {
    private final LockRequest claim;
    private final Condition condition;

    Term(final LockRequest claim) {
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

    /** Whether the term still lasts. It may end unnoticed in a pause right after this call. */
    public boolean isValid() {
        synchronized (claim.lease.connection) {
            return claim.isHeld();
        }
    }

    @Override
    public String toString() {
        return "term " + token() + " of '" + claim.name + "'";
    }
}
