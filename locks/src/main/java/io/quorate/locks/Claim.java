package io.quorate.locks;

import io.quorate.locks.protocol.Op;
import io.quorate.locks.protocol.Request;
import io.quorate.locks.protocol.Response;
import io.quorate.locks.protocol.Status;

/**
 * A session's request for a lock, from the queue to the release. It has a number within its
 * session, so it can be repeated and withdrawn whatever became of an earlier attempt.
 */
final class Claim {
    final Lease lease;
    final String name;
    private final Runnable onLeaseEnd = this::deny;
    private Runnable onDecided;                          // null before and after the wait
    private long number;
    private long token;
    private boolean isReleased;
    private String refusal;

    Claim(final Lease lease, final String name) {
        this.lease = lease;
        this.name = name;
    }

    /**
     * Asks for the lock.
     *
     * @param op      {@link Op#LOCK} or {@link Op#TRY_LOCK}
     * @param decided runs once when the lock is granted or denied, unless the claim is released
     */
    void request(final Op op, final Runnable decided) {
        onDecided = decided;
        lease.onEnd(onLeaseEnd);
        send(op);
    }

    private void send(final Op op) {
        if (isWaiting()) {
            number = lease.nextClaim();
            lease.connection.command(request(op).withName(name), this::isWaiting,
                    response -> onResponse(op, response));
        }
    }

    private Request request(final Op op) {
        return lease.request(op).withNumber(number);
    }

    /**
     * Whether the claim still waits for a decision. Reads the clocks, so a grant that arrives after
     * the lease has ended does not count.
     */
    private boolean isWaiting() {
        return lease.isAlive() && onDecided != null;
    }

    private void onResponse(final Op op, final Response response) {
        if (response.status() == Status.OK && response.number() == 0) {
            lease.connection.await(request(Op.TURN), turn -> turn.number() != 0, this::isWaiting,
                    turn -> onResponse(op, turn));
        } else if (response.status() == Status.OK) {
            token = response.number();
            decide();
        } else if (response.status() == Status.NO_CLAIM) {       // a later number came first
            send(op);
        } else if (response.status() == Status.NO_SESSION) {
            lease.onRefusal(response);
        } else {
            refusal = response.status() == Status.NOT_HELD ? null : response.text();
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
        isReleased = true;
        if (isInCluster) {
            lease.connection.command(request(Op.UNLOCK), () -> true, response -> onReleased.run());
        } else {
            onReleased.run();
        }
    }

    /** Whether the lock is certainly held. */
    boolean isHeld() {
        return token != 0 && !isReleased && lease.isAlive();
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
