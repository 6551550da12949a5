package io.quorate.peers.locks;

/** One client with a session, and the one lock that all compete for. For one thread at a time. */
interface LockClient extends AutoCloseable {
    void lock() throws Exception;

    void unlock() throws Exception;

    /** Writes a few bytes and waits for the answer: one commit. */
    void commit() throws Exception;

    @Override
    void close();
}
