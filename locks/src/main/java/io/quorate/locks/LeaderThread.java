package io.quorate.locks;

import java.lang.System.Logger.Level;
import java.util.concurrent.CompletableFuture;

/** Runs a {@link Leader} on a new thread for each term, and ends its campaign. */
final class LeaderThread implements LeadershipCampaign.Callbacks {
    private final CoordinatorConnection connection;
    private final String name;
    private final Leader leader;
    private final LeadershipCampaign campaign;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private Thread thread;                               // of the last term
    private boolean isClosing;

    LeaderThread(final SessionKeepAlive lease, final String name, final Leader leader) {
        this.name = name;
        this.leader = leader;
        connection = lease.connection;
        campaign = new LeadershipCampaign(lease, name, this);
    }

    void compete() {
        campaign.start();
    }

    @Override
    public void start(final Term term, final Runnable onReturned) {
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
            SystemScheduler.LOGGER.log(Level.WARNING, "the leader of '" + name + "' has failed, and"
                    + " lets the next one lead", e);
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
                campaign.close(() -> closed.complete(null));
            }
        }
    }

    /**
     * Stops competing for leadership, and waits for the leader's callback unless called from it.
     */
    void close() {
        beginClose();
        final Thread last;
        synchronized (connection) {
            last = thread;
        }
        if (!Thread.currentThread().equals(last)) {
            UninterruptibleWaits.forEnd(last, connection.guard);
            UninterruptibleWaits.forRelease(closed, connection.guard);
        }
    }
}
