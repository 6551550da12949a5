package io.quorate.locks;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

/**
 * The waits for a call, which an interrupt ends. The interrupt stays set, and the exception has an
 * {@link InterruptedException} as its cause.
 */
final class InterruptibleWaits {
    private InterruptibleWaits() {
    }

    /** Makes a call that changes nothing, and waits for its result. */
    static <T> T forCall(final Supplier<CompletableFuture<T>> call) {
        return forCall(call, InterruptibleWaits::cancelled);
    }

    /**
     * Makes a call unless the thread is interrupted, waits for its result, and throws its failure
     * unwrapped.
     *
     * @param ifAbandoned creates the exception for an interrupt after the call has begun
     */
    static <T> T forCall(final Supplier<CompletableFuture<T>> call,
            final Supplier<RuntimeException> ifAbandoned) {
        if (Thread.currentThread().isInterrupted()) {
            throw causedBy(cancelled(), new InterruptedException());
        }
        try {
            return call.get().get();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw causedBy(ifAbandoned.get(), e);
        } catch (final ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause
                    : new CompletionException(e.getCause());
        }
    }

    private static RuntimeException cancelled() {
        return new CancellationException("the thread was interrupted, and nothing was written");
    }

    private static RuntimeException causedBy(final RuntimeException failure,
            final InterruptedException interrupt) {
        failure.initCause(interrupt);
        return failure;
    }
}
