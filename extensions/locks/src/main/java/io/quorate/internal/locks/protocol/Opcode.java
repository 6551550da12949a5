package io.quorate.internal.locks.protocol;

/**
 * The kinds of {@link CoordinatorRequest}s, with the fields that each uses. The log has their
 * ordinals, so new ones go to the end.
 */
public enum Opcode {
    /**
     * Query: whether the cluster takes these requests. From wire version 6 on, the answer is the
     * longest timeout that a session may have; before, it is 0. With shards, it names the shard.
     */
    CHECK,
    /** Opens a session: owner {@code name}, timeout {@code ms}, listener {@code number, body}. */
    OPEN,
    /** Starts the timeout of a {@code session} again. */
    KEEP_ALIVE,
    /** Ends a {@code session}. */
    CLOSE,
    /** Ends a {@code session}, as a member has proof that its owner's process has ended. */
    OWNER_DIED,
    /** Queues claim {@code number} of a {@code session} for the lock {@code name}. */
    LOCK,
    /** The same, but only if the lock is free. */
    TRY_LOCK,
    /** Removes claim {@code number} of a {@code session}, whether it holds, waits or comes late. */
    UNLOCK,
    /** Query: the token of claim {@code number} of a {@code session}; waits {@code ms} for it. */
    TURN,
    /** Query: who holds lock {@code name}; waits {@code ms} while its token is {@code number}. */
    HOLDER,
    /**
     * Applies {@code body} to the store, if {@code number} is 0 or the token of lock {@code name}.
     * A key that it puts goes with the {@code session}, or after {@code ms}, unless those are 0.
     */
    WRITE,
    /** Query: asks the store {@code body}. */
    READ,
    /** Applies {@code body} to the service, if {@code number} is the token of lock {@code name}. */
    GUARDED,
    /**
     * Has the changes of the {@link WatchedKeys} {@code name} kept, for ten minutes from now. From
     * wire version 6 on, {@code number} names the subscriber, and it may be sent as a query.
     */
    WATCH,
    /** Query: the changes of keys {@code name} after version {@code number}; waits {@code ms}. */
    CHANGES,
    /**
     * Query: the next keys and values of the keys {@code name}, behind the key {@code body}. If
     * {@code number} is 1 and more follow, the page may end with the last of all, without a value.
     */
    PAGE,
    /** Tells for how many more milliseconds a new history grants no lock. From wire version 6. */
    GRACE_LEFT,
    /** The same, and ends that time. From wire version 6. */
    END_GRACE,
    /** Makes all later tokens higher than {@code number}. From wire version 6. */
    RAISE_TOKENS,
    /**
     * An operator revokes a {@code session}, or ends it at once if {@code number} is 1. From wire
     * version 6.
     */
    REVOKE,
    /** Query: whether a {@code session} is open and not revoked; waits {@code ms} while it is. */
    IS_OPEN,
    /** Query: the next {@link SessionRow}s, from the id {@code session} on. */
    SESSIONS,
    /** Query: the next {@link QueueRow}s, from place {@code number} of lock {@code name} on. */
    QUEUES,
    /** Ends subscriber {@code number} of keys {@code name}; may be a query. From wire version 6. */
    UNWATCH
}
