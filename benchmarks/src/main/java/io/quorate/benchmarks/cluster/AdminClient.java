package io.quorate.benchmarks.cluster;

import io.quorate.client.ClientException;
import io.quorate.client.MissingRightException;
import io.quorate.client.QuorateClient;
import io.quorate.node.Outcome;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Sends administrative requests to a cluster of processes, as {@code quorate client} does, over a
 * connection that is open before the first request. One thread, which also runs the client.
 */
public final class AdminClient implements AutoCloseable {
    /** How long a request may take to reach a leader. */
    public static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final QuorateClient client;
    private CompletableFuture<?> ordered = CompletableFuture.completedFuture(null);

    /** Takes an inline client whose calls time out after {@link #TIMEOUT}. */
    public AdminClient(final QuorateClient client) {
        this.client = client;
    }

    /**
     * Asks the leader to transfer its leadership to the best candidate. A status request finds the
     * leader first, because a transfer request is never retried.
     */
    public void transfer() {
        ordered = client.status().thenCompose(status -> client.transfer(0));
    }

    /**
     * Runs one duty cycle of the client. It does not report whether a transfer succeeded; the
     * members' roles show that.
     *
     * @throws IllegalStateException if a transfer request reached no leader, or lacks its right
     */
    public void turn() {
        client.doWork();
        if (ordered.isCompletedExceptionally()) {
            requireHeard();
            ordered = CompletableFuture.completedFuture(null);
        }
    }

    private void requireHeard() {
        try {
            ordered.join();
        } catch (final CompletionException e) {
            if (e.getCause() instanceof MissingRightException missing) {
                throw new IllegalStateException("the fault transfer needs another key: "
                        + missing.getMessage(), e);
            }
            if (!(e.getCause() instanceof ClientException told)
                    || told.outcome() == Outcome.NOT_LEADER) {
                throw new IllegalStateException("no leader was there within "
                        + TIMEOUT.toSeconds() + " s to be asked to hand over", e);
            }
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
