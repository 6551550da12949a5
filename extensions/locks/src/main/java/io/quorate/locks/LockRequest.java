package io.quorate.locks;

import io.quorate.internal.locks.protocol.CoordinatorRequest;
import io.quorate.internal.locks.protocol.CoordinatorResponse;
import io.quorate.internal.locks.protocol.Opcode;
import io.quorate.internal.locks.protocol.ResponseStatus;

/**
 * A session's request for a lock, from the queue to the release. It has a number within its
 * session, so it can be repeated and withdrawn whatever became of an earlier attempt.
 */
final class LockRequest {
    final SessionKeepAlive lease;
    final String name;
    private final Runnable onLeaseEnd = this::deny;
    private Runnable onDecided;                          // null before and after the wait
    private long number;
    private long token;
    private boolean isGivenUp;
    private boolean isReleased;
    private String refusal;

    LockRequest(final SessionKeepAlive lease, final String name) {
        this.lease = lease;
        this.name = name;
    }

    /**
     * Asks for the lock.
     *
     * @param op      {@link Opcode#LOCK} or {@link Opcode#TRY_LOCK}
     * @param decided runs once when the lock is granted or denied, unless the claim is released
     */
    void request(final Opcode op, final Runnable decided) {
        onDecided = decided;
        lease.onEnd(onLeaseEnd);
        send(op);
    }

    private void send(final Opcode op) {
        if (isWaiting()) {
            number = lease.nextClaim();
            lease.connection.command(request(op).withName(name), this::isWaiting,
                    response -> onResponse(op, response));
        }
    }

    private CoordinatorRequest request(final Opcode op) {
        return lease.request(op).withNumber(number);
    }

    /** Whether the claim still waits for a decision; false once the session has expired. */
    private boolean isWaiting() {
        return lease.isAlive() && onDecided != null;
    }

    private void onResponse(final Opcode op, final CoordinatorResponse response) {
        if (response.graceMs() > 0) {
            lease.onGracePeriod(response.graceMs());
        }
        if (response.status() == ResponseStatus.OK && response.number() == 0) {
            lease.connection.await(request(Opcode.TURN), turn -> turn.number() != 0,
                    this::isWaiting, turn -> onResponse(op, turn));
        } else if (response.status() == ResponseStatus.OK) {
            token = response.number();
            lease.onGranted();
            decide();
        } else if (response.status() == ResponseStatus.NO_CLAIM) {      // a later number came first
            send(op);
        } else if (response.status() == ResponseStatus.NO_SESSION) {
            lease.onRefusal(response);
        } else {
            refusal = response.status() == ResponseStatus.NOT_HELD ? null : response.text();
            deny();
        }
    }

    private void deny() {
        final Runnable decided = onDecided;
        release(() -> {});
        decided.run();
    }

    private void decide() {
        final Runnable decided = onDecided;
        stopWaiting();
        decided.run();
    }

    private void stopWaiting() {
        onDecided = null;
        lease.removeListener(onLeaseEnd);
    }

    /**
     * Gives up the lock, or the place in its queue. Sends the release even after the lease has
     * ended.
     */
    void release(final Runnable onReleased) {
        stopWaiting();
        final boolean isInCluster = !isReleased && number != 0;
        if (!isReleased && token != 0) {
            lease.onReleased();
        }
        isReleased = true;
        if (isInCluster) {
            lease.connection.command(request(Opcode.UNLOCK), () -> true, response -> {
                if (response.status() == ResponseStatus.REFUSED) {
                    lease.onRefusal(response);           // so that its timeout frees the lock
                }
                onReleased.run();
            });
        } else {
            onReleased.run();
        }
    }

    /** Makes the lock count as lost for its owner, while the cluster keeps it until the release. */
    void giveUp() {
        isGivenUp = true;
    }

    /**
     * Whether the lock is certainly held. While the session is in doubt this waits for the verdict,
     * or returns false on a thread that must not wait. An interrupt stays set.
     */
    boolean isTrusted() {
        boolean isInterrupted = false;
        synchronized (lease.connection) {
            boolean isInDoubt = isHeld() && lease.isInDoubt();
            while (isInDoubt && lease.connection.guard.conflict(false) == null) {
                try {
                    lease.connection.wait(1);
                } catch (final InterruptedException e) {
                    isInterrupted = true;
                }
                isInDoubt = isHeld() && lease.isInDoubt();
            }
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
            return isHeld() && !isInDoubt;
        }
    }

    /** Whether the lock is held, unless members have taken its owner for dead. */
    boolean isHeld() {
        return token != 0 && !isGivenUp && !isReleased && lease.isAlive();
    }

    boolean isReleased() {
        return isReleased;
    }

    /** Returns the fencing token; 0 unless the lock was granted. */
    long token() {
        return token;
    }

    /** Returns why the cluster refused the claim; null if it did not. */
    String refusal() {
        return refusal;
    }
}
