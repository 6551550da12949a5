package io.quorate.client;

import io.quorate.node.Outcome;
import io.quorate.raft.RefusalReason;

/**
 * Thrown when the leader refuses an operator's request, or gives it up: a change of members, a
 * transfer of leadership, the skip of an entry. The same request fails again until its
 * {@link #reason} is gone.
 */
public final class NotAllowedException extends ClientException {
    private static final long serialVersionUID = 1L;

    private final RefusalReason reason;
    private final int leaderId;

    NotAllowedException(final RefusalReason reason, final int leaderId, final String explanation,
            final String where) {
        super(Outcome.REFUSED, explanation, where);
        this.reason = reason;
        this.leaderId = leaderId;
    }

    /** Returns why it was refused. Decide by this, as the message may be reworded. */
    public RefusalReason reason() {
        return reason;
    }

    /** Returns the leader that the refusing member knew; 0 if it knew none. */
    public int leaderId() {
        return leaderId;
    }
}
