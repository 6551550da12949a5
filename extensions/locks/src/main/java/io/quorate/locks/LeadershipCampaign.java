package io.quorate.locks;

import io.quorate.internal.locks.protocol.Opcode;
import java.util.concurrent.TimeUnit;

/**
 * Competes for the leadership of a name until it is closed, over as many sessions as it takes.
 * <pre>
 *   claim the lock ──► run the callback ──► it has returned ──► release ──► claim again
 *                             │ the session is lost: interrupt it
 * </pre>
 * A callback whose term has ended gets one session timeout to return. After that the lock is
 * released without it, but claimed again only once it has returned.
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
        void start(LockRequest granted, Runnable onReturned);

        /** Tells the running callback to return. */
        void interrupt();
    }

    private final SessionSuccession sessions;
    private final CoordinatorConnection connection;
    private final String name;
    private final Callbacks callbacks;
    private final Runnable endTerm = this::endTerm;
    private LockRequest claim;                           // null before the first
    private boolean isLeading;                           // the callback runs
    private boolean hasTermEnded;
    private Runnable onClosed;                           // null until it is closed

    LeadershipCampaign(final SessionSuccession sessions, final String name,
            final Callbacks callbacks) {
        this.sessions = sessions;
        this.name = name;
        this.callbacks = callbacks;
        connection = sessions.connection;
    }

    void start() {
        if (onClosed != null) {
            return;
        }
        if (sessions.current().isAlive()) {
            claim = new LockRequest(sessions.current(), name);
            claim.request(Opcode.LOCK, this::onDecided);
        } else {
            sessions.replace(this::onSessionReplaced);
        }
    }

    private void onSessionReplaced() {
        if (sessions.current().endReason() == null) {
            start();
        } else {
            onRefused(sessions.current().endReason());
        }
    }

    private void onRefused(final String reason) {
        if (onClosed != null) {
            return;
        }
        final boolean isFinal = reason.equals(CoordinatorConnection.CLIENT_CLOSED);
        if (!isFinal) {
            connection.after(PAUSE_AFTER_REFUSAL_NS, this::start);
        }
        connection.scheduler.warn("cannot compete to lead '" + name + "'"
                + (isFinal ? " any more: " : ", retrying: ") + reason);
    }

    private void onDecided() {
        if (claim.token() != 0) {
            beginTerm();
        } else if (claim.refusal() != null) {
            onRefused(claim.refusal());
        } else {
            connection.after(0, this::start);
        }
    }

    private void beginTerm() {
        try {
            callbacks.start(claim, this::onReturned);
        } catch (final RuntimeException | Error noThread) {
            release();
            onRefused("its callback cannot be started: " + noThread);
            return;
        }
        isLeading = true;
        hasTermEnded = false;
        claim.lease.onEnd(endTerm);
        checkDoubt(claim);
    }

    private void checkDoubt(final LockRequest held) {
        if (!held.isHeld()) {
            return;
        }
        if (held.lease.mustStopLeading()) {
            endTerm();
            connection.scheduler.warn("giving up leadership of '" + name + "': all connections that"
                    + " members use to monitor this process have closed, and no member answers");
        } else {
            connection.after(SessionDoubt.PATIENCE_NS / 4, () -> checkDoubt(held));
        }
    }

    private void endTerm() {
        final LockRequest held = claim;
        held.giveUp();
        callbacks.interrupt();
        if (hasTermEnded) {
            return;
        }
        hasTermEnded = true;
        connection.after(held.lease.timeoutNs, () -> {
            if (!held.isReleased()) {
                release();
                connection.scheduler.warn("the leader callback of '" + name + "' has not returned"
                        + " within one session timeout after its term ended, so another leader may"
                        + " run at the same time; make the callback respond to interrupts or check"
                        + " term.isValid(), and use short timeouts for its calls");
            }
        });
    }

    private void onReturned() {
        isLeading = false;
        claim.lease.removeListener(endTerm);
        release();
        connection.after(PAUSE_NS, this::start);
    }

    private void release() {
        claim.release(onClosed == null ? () -> {} : onClosed);
    }

    /** Stops competing for leadership. {@code closed} runs when the claim is released. */
    void close(final Runnable closed) {
        onClosed = closed;
        if (isLeading) {
            endTerm();
        }
        if (claim == null) {
            closed.run();
        } else if (!isLeading || claim.isReleased()) {
            release();
        }
    }
}
