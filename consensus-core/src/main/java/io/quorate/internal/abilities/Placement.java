package io.quorate.internal.abilities;

import org.agrona.DirectBuffer;

/**
 * Optional: keeps the requests of a built-in service out of every shard but that of their key. The
 * member asks before it appends a command or runs a query, and never when it applies an entry, so
 * an entry that is in the wrong shard's log replays as it did.
 */
public abstract class Placement {
    private Shard shard = Shard.ONLY;

    /** Tells the state machine which shard it is. Call it before the member starts. */
    public final void assign(final Shard own) {
        shard = own;
    }

    public final Shard shard() {
        return shard;
    }

    /** Returns why a command or query does not belong in this shard; null if it does. */
    public final String refusalOf(final DirectBuffer request, final int offset, final int length) {
        return shard.count() == 1 ? null : refusalIn(shard, request, offset, length);
    }

    /**
     * As {@link #refusalOf}, for the given shard. It reads no state, and passes a malformed
     * request, which the state machine answers.
     */
    public abstract String refusalIn(Shard asked, DirectBuffer request, int offset, int length);
}
