package io.quorate.node.health;

import io.quorate.node.Explanation;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Lets other threads ask the node's thread for an {@link Explanation}. Threads that ask at the same
 * time share one.
 */
public final class ExplainRequests {
    private static final long LOOK_MS = 10;     // interval of checking whether the node has stopped

    private final AtomicReference<CompletableFuture<Explanation>> open = new AtomicReference<>();

    /**
     * Asks, and waits for the answer. Any thread but the node's.
     *
     * @param isOver whether the node has stopped
     * @return null if the node has stopped
     */
    public Explanation ask(final BooleanSupplier isOver) {
        final CompletableFuture<Explanation> mine = new CompletableFuture<>();
        final CompletableFuture<Explanation> held = open.compareAndExchange(null, mine);
        final CompletableFuture<Explanation> answer = held == null ? mine : held;
        boolean isInterrupted = false;
        try {
            while (!isOver.getAsBoolean() || answer.isDone()) {
                try {
                    return answer.get(LOOK_MS, TimeUnit.MILLISECONDS);
                } catch (final TimeoutException stillOpen) {
                    // checks whether the node has stopped, and waits on
                } catch (final InterruptedException e) {
                    isInterrupted = true;                // restored for the caller below
                }
            }
            return null;
        } catch (final ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Whether a thread waits for an answer. */
    public boolean isOpen() {
        return open.getOpaque() != null;
    }

    /** Answers the threads that wait. The node's thread calls it in each cycle. */
    public void answer(final Supplier<Explanation> answer) {
        if (isOpen()) {
            open.getAndSet(null).complete(answer.get());
        }
    }
}
