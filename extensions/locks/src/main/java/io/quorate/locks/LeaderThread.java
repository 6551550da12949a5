package io.quorate.locks;

import java.lang.System.Logger.Level;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Runs a {@link Leader} on a new thread for each term, and ends its campaign. */
final class LeaderThread implements LeadershipCampaign.Callbacks {
    private final CoordinatorConnection connection;
    private final String name;
    private final Leader leader;
    private final Function<SessionKeepAlive, Session> sessionOf;
    private final long timeoutNs;
    private final LeadershipCampaign campaign;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private Thread thread;                               // of the last term
    private Runnable onLeft;
    private boolean isClosing;
    private long returnByNs;

    LeaderThread(final SessionSuccession sessions, final String name, final Leader leader,
            final Function<SessionKeepAlive, Session> sessionOf) {
        this.name = name;
        this.leader = leader;
        this.sessionOf = sessionOf;
        connection = sessions.connection;
        timeoutNs = sessions.current().timeoutNs;
        campaign = new LeadershipCampaign(sessions, name, this);
    }

    /** Whether the calling thread runs the leader's callback. */
    boolean isCurrent() {
        synchronized (connection) {
            return Thread.currentThread().equals(thread);
        }
    }

    /** {@code left} runs when it is closed and its claim is released. */
    void compete(final Runnable left) {
        onLeft = left;
        campaign.start();
    }

    @Override
    public void start(final LockRequest granted, final Runnable onReturned) {
        final Term term = new Term(granted, sessionOf.apply(granted.lease));
        thread = SystemScheduler.daemon(() -> {
            try {
                run(term);
            } finally {
                synchronized (connection) {
                    onReturned.run();
                }
            }
        }, "quorate-leader-" + name);
        thread.start();
    }

    private void run(final Term term) {
        try {
            if (term.isValid()) {
                leader.lead(term);
            }
        } catch (final InterruptedException | LockLostException e) {
            // the usual ends of a term
        } catch (final Exception e) {
            if (!(e.getCause() instanceof InterruptedException)) {
                SystemScheduler.LOGGER.log(Level.WARNING, "the leader callback of '" + name
                        + "' has failed, so this process gives up leadership", e);
            }
        }
    }

    @Override
    public void interrupt() {
        thread.interrupt();
    }

    /** Starts to close, and interrupts the leader's callback. A second call does nothing. */
    void beginClose() {
        synchronized (connection) {
            if (!isClosing) {
                isClosing = true;
                returnByNs = System.nanoTime() + timeoutNs;
                campaign.close(() -> {
                    onLeft.run();
                    closed.complete(null);
                });
            }
        }
    }

    /**
     * Stops competing for leadership, and waits for the leader's callback unless called from it.
     * The wait ends after a session timeout, since the callback may be waiting for this thread.
     */
    void close() {
        beginClose();
        final Thread last;
        synchronized (connection) {
            last = thread;
        }
        if (!Thread.currentThread().equals(last)) {
            UninterruptibleWaits.forEnd(last, returnByNs, connection.guard);
            if (last == null || !last.isAlive()) {
                UninterruptibleWaits.forRelease(closed, connection.guard);
            }
        }
    }
}
