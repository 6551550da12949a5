package io.quorate.locks;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** The waits that an interrupt does not end; it stays set. */
final class UninterruptibleWaits {
    /** Longer than a failover. Without an answer by then, the release goes on in the background. */
    private static final long RELEASE_SECONDS = 3;

    private UninterruptibleWaits() {
    }

    /** Waits a few seconds at most for the cluster to confirm a release. */
    static void forRelease(final CompletableFuture<Void> released) {
        released.completeOnTimeout(null, RELEASE_SECONDS, TimeUnit.SECONDS).join();
    }

    /** Waits for {@code thread} to end; does nothing if it is null. */
    static void forEnd(final Thread thread) {
        boolean isInterrupted = false;
        while (thread != null && thread.isAlive()) {
            try {
                thread.join();
            } catch (final InterruptedException e) {
                isInterrupted = true;
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for the result of a client call, and throws its failure unwrapped. */
    static <T> T forCall(final CompletableFuture<T> call) {
        try {
            return call.join();
        } catch (final CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }
}
