package io.quorate.locks;

import java.util.concurrent.CompletableFuture;

/** A watch of keys or of a lock's holder. It runs until it is closed, or fails. */
public interface Watch extends Registration {
    /**
     * Returns a future that completes with the reason if this watch fails. Its callback is never
     * called again then, so what it has kept is out of date. Closing a watch is no failure.
     */
    CompletableFuture<String> failure();
}
