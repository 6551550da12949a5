package io.quorate.locks;

import java.util.concurrent.CompletableFuture;

/** A lock that a {@link Session} was granted. Any thread may call it. */
public final class Lock implements AutoCloseable {
    private final LockRequest claim;
    private final CoordinatorConnection connection;

    Lock(final LockRequest claim) {
        this.claim = claim;
        connection = claim.lease.connection;
    }

    /**
     * The fencing token: higher than that of every earlier holder.
     *
     * @throws LockLostException if the lock is no longer held
     */
    public long token() {
        synchronized (connection) {
            if (!claim.isHeld()) {
                throw lost();
            }
            return claim.token();
        }
    }

    /**
     * Returns a condition that makes the cluster accept a write only while this lock is held.
     *
     * @throws LockLostException if the lock is no longer held
     */
    public Condition condition() {
        return new Condition(claim.name, token());
    }

    /**
     * Whether the lock is still held. It may be lost at any moment after this returns. Like
     * {@link Term#isValid}, it waits for the cluster if members may have taken its owner for dead.
     */
    public boolean isHeld() {
        return claim.isTrusted();
    }

    /**
     * Releases the lock after the commands that were submitted through its session's client, and
     * waits up to three seconds for the cluster to confirm. A second call does nothing. A thread
     * that the release needs, such as the client's, does not wait.
     *
     * @throws LockLostException if it was lost before, so another may have held it meanwhile
     */
    @Override
    public void close() {
        final CompletableFuture<Void> released = new CompletableFuture<>();
        synchronized (connection) {
            final LockLostException lost = claim.isReleased() || claim.isHeld() ? null : lost();
            claim.release(() -> released.complete(null));
            if (lost != null) {
                throw lost;
            }
        }
        UninterruptibleWaits.forRelease(released, connection.guard);
    }

    private LockLostException lost() {
        return new LockLostException("the lock '" + claim.name + "' is no longer held: "
                + (claim.isReleased() ? "it was released"
                        : claim.lease + " has ended because " + claim.lease.endReason()));
    }

    @Override
    public String toString() {
        return "lock '" + claim.name + "'";
    }
}
