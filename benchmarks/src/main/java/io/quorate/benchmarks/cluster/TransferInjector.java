package io.quorate.benchmarks.cluster;

import io.quorate.client.ClientException;
import io.quorate.client.MissingRightException;
import io.quorate.client.QuorateClient;
import io.quorate.internal.operator.AdminClient;
import io.quorate.node.Outcome;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Injects the fault "transfer" into a cluster of processes, over a connection that is open before
 * the first request. One thread, which also runs the client.
 */
public final class TransferInjector implements AutoCloseable {
    /** How long a request may take to reach a leader. */
    public static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final QuorateClient client;
    private CompletableFuture<?> ordered = CompletableFuture.completedFuture(null);

    /** Takes an inline client whose calls time out after {@link #TIMEOUT}. */
    public TransferInjector(final QuorateClient client) {
        this.client = client;
    }

    /** Asks the leader once to transfer its leadership to the best candidate. */
    public void transfer() {
        ordered = new AdminClient(client).requestTransfer(0);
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
                throw new IllegalStateException("fault transfer needs a key with more rights: "
                        + missing.getMessage(), e);
            }
            if (!(e.getCause() instanceof ClientException told)
                    || told.outcome() == Outcome.NOT_LEADER) {
                throw new IllegalStateException("cannot transfer leadership: no leader was found"
                        + " within " + TIMEOUT.toSeconds() + " s", e);
            }
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
