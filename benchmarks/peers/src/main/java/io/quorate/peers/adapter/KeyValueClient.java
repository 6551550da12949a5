package io.quorate.peers.adapter;

import java.util.concurrent.CompletableFuture;

/**
 * One of many clients of a key-value store, with a connection or session of its own. No call
 * blocks. A future completes on a thread of the client, or fails if the store refuses.
 */
public interface KeyValueClient extends AutoCloseable {
    /** A system that has such clients. */
    interface Source {
        /** The layout in which such a system is started for them. */
        String LAYOUT = "reads";

        /** Connects a client. Its {@code number}, from 0, may decide which node it uses. */
        KeyValueClient connect(int number);
    }

    /** Stores the first value of a key. */
    default CompletableFuture<?> insert(final String key, final byte[] value) {
        return update(key, value);
    }

    /** Replaces the value of a key. */
    CompletableFuture<?> update(String key, byte[] value);

    /** Reads the value of a key, as the store does by default. */
    CompletableFuture<byte[]> read(String key);

    @Override
    void close();
}
