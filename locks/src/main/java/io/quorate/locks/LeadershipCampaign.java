package io.quorate.locks;

import io.quorate.locks.protocol.Opcode;
import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;

/**
 * Competes for the leadership of a name until it is closed, over as many sessions as it takes.
 * <pre>
 *   claim the lock ──► run the callback ──► it has returned ──► release ──► claim again
 *                             │ the session is lost: interrupt it
 * </pre>
 * The lock is released, and claimed again, only after the callback has returned.
 */
final class LeadershipCampaign {
    /** Keeps a callback that returns at once from flooding the log. */
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long PAUSE_AFTER_REFUSAL_NS = TimeUnit.SECONDS.toNanos(5);

    /** Runs the callback of each term. */
    interface Callbacks {
        /**
         * Starts the leader's callback. {@code onReturned} runs afterwards, holding the
         * connection's monitor.
         */
        void start(Term term, Runnable onReturned);

        /** Tells the running callback to return. */
        void interrupt();
    }

    private final String name;
    private final Callbacks callbacks;
    private final Runnable interrupt;
    private SessionKeepAlive lease;
    private boolean isOwnLease;                          // the first one is the session's
    private LockRequest claim;
    private boolean isLeading;
    private Runnable onClosed;                           // null until it is closed

    LeadershipCampaign(final SessionKeepAlive lease, final String name, final Callbacks callbacks) {
        this.lease = lease;
        this.name = name;
        this.callbacks = callbacks;
        interrupt = callbacks::interrupt;
    }

    void start() {
        if (onClosed != null) {
            return;
        }
        if (lease.isAlive()) {
            claim = new LockRequest(lease, name);
            claim.request(Opcode.LOCK, this::onDecided);
        } else {
            replaceLease();
        }
    }

    private void replaceLease() {
        closeOwnLease(() -> {});
        final SessionKeepAlive next = lease.successor();
        final Runnable onRefused = () -> onRefused(next.endReason());
        lease = next;
        isOwnLease = true;
        next.onEnd(onRefused);
        next.open(() -> {
            next.removeListener(onRefused);
            start();
        });
    }

    private void onRefused(final String reason) {
        if (onClosed != null) {
            return;
        }
        final boolean isFinal = reason.equals(CoordinatorConnection.CLIENT_CLOSED);
        SystemScheduler.LOGGER.log(Level.WARNING, "cannot compete to lead '" + name + "'"
                + (isFinal ? " any more: " : ", and tries again: ") + reason);
        if (!isFinal) {
            lease.connection.after(PAUSE_AFTER_REFUSAL_NS, this::start);
        }
    }

    private void onDecided() {
        if (claim.token() != 0) {
            isLeading = true;
            callbacks.start(new Term(claim), this::onReturned);
            lease.onEnd(interrupt);
        } else if (claim.refusal() != null) {
            onRefused(claim.refusal());
        } else {
            lease.connection.after(0, this::start);
        }
    }

    private void onReturned() {
        isLeading = false;
        lease.removeListener(interrupt);
        if (onClosed != null) {
            leave();
        } else {
            claim.release(() -> {});
            lease.connection.after(PAUSE_NS, this::start);
        }
    }

    /**
     * Stops competing for leadership. {@code closed} runs when the leader's callback has returned
     * and the cluster has released the claim.
     */
    void close(final Runnable closed) {
        onClosed = closed;
        if (isLeading) {
            callbacks.interrupt();
        } else {
            leave();
        }
    }

    private void leave() {
        if (isOwnLease || claim == null) {
            closeOwnLease(onClosed);
        } else {
            claim.release(onClosed);
        }
    }

    private void closeOwnLease(final Runnable closed) {
        if (isOwnLease) {
            lease.close(closed);
        } else {
            closed.run();
        }
    }
}
