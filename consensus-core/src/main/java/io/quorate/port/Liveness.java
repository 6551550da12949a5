package io.quorate.port;

import java.util.List;

/**
 * Reports when the process of a peer has ended, usually long before a timeout could tell: its host
 * closes its connections at once. It cannot report a peer that hangs, is cut off, or went down with
 * its host; timeouts are needed for those. Owned by one thread.
 */
public interface Liveness extends AutoCloseable {
    /** Watches no peers. */
    Liveness NONE = new Liveness() {
        @Override
        public int poll(final LostHandler handler) {
            return 0;
        }

        @Override
        public boolean onHeard(final int peer) {
            return false;
        }

        @Override
        public void wakeBy(final Runnable waker) {
            // nothing is reported
        }

        @Override
        public long endedNs() {
            return 0;
        }

        @Override
        public boolean isWatching(final int peer) {
            return false;
        }

        @Override
        public void peers(final List<TransportFactory.Peer> peers) {
            // no peers are watched
        }

        @Override
        public void close() {
            // there is nothing to close
        }
    };

    /** Receives the ends of processes. */
    @FunctionalInterface
    interface LostHandler {
        /**
         * Called when the process of a peer has ended. Called again now and then while it stays
         * away.
         */
        void onLost(int peer);
    }

    /**
     * Passes the peers lost since the last call to the handler. Never waits, allocates nothing.
     *
     * @return how many losses there were
     */
    int poll(LostHandler handler);

    /**
     * Records that a message from the peer has arrived. If messages keep arriving from a peer that
     * is reported as lost, as behind a firewall, those reports stop. Never waits and allocates
     * nothing.
     *
     * @return whether the reports of this peer's loss have turned out to be false
     */
    boolean onHeard(int peer);

    /**
     * Sets an action that wakes the polling thread. It runs on any thread as soon as the end of a
     * process is known.
     */
    void wakeBy(Runnable waker);

    /**
     * Returns when a connection to a peer last ended, by {@code System.nanoTime}; 0 if none has. A
     * connection can end while the process lives.
     */
    long endedNs();

    /** Whether the peer's process is connected, so that its end would be reported. */
    boolean isWatching(int peer);

    /** Sets the peers to watch, in place of the earlier ones. */
    void peers(List<TransportFactory.Peer> peers);

    /** Closes all connections and frees all resources. Idempotent. */
    @Override
    void close();
}
