package io.quorate.peers.locks;

import java.util.List;

/** Three members of a lock service as processes on this machine, none of which syncs its disk. */
interface LockService extends AutoCloseable {
    /** The same for all systems, and above the shortest that each allows. */
    int SESSION_SECONDS = 4;
    /** The same for idle clients: Quorate's default. */
    int IDLE_SESSION_SECONDS = 10;

    /** Returns the address with which a client in any process can connect. */
    String address();

    List<ProcessHandle> members();

    /** Connects clients, each with a session and a watch; closing the result ends them. */
    AutoCloseable idleClients(int count) throws Exception;

    @Override
    void close();

    /**
     * One client with a session, and the one lock that all compete for. For one thread at a time.
     */
    interface LockClient extends AutoCloseable {
        void lock() throws Exception;

        void unlock() throws Exception;

        /** Writes a few bytes and waits for the answer: one commit. */
        void commit() throws Exception;

        @Override
        void close();
    }
}
