package io.quorate.locks;

import io.quorate.internal.threads.ThreadJoiner;
import io.quorate.internal.threads.Uninterrupted;
import io.quorate.internal.waits.WaitGuard;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The waits that an interrupt does not end; it stays set. */
final class UninterruptibleWaits {
    /** Longer than a failover. Without an answer by then, the release goes on in the background. */
    private static final long RELEASE_SECONDS = 3;

    private UninterruptibleWaits() {
    }

    /**
     * Waits a few seconds at most for the cluster to confirm a release. A thread that the release
     * needs does not wait.
     */
    static void forRelease(final CompletableFuture<Void> released, final WaitGuard guard) {
        if (guard.conflict(false) == null) {
            released.completeOnTimeout(null, RELEASE_SECONDS, TimeUnit.SECONDS).join();
        }
    }

    /**
     * Waits for {@code thread} to end, until {@code deadlineNs} at most; null counts as ended.
     * That thread may be waiting for a call, so a thread that calls need waits only a few seconds,
     * and then throws.
     */
    static void forEnd(final Thread thread, final long deadlineNs, final WaitGuard guard) {
        final long checkNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(RELEASE_SECONDS);
        while (thread != null && thread.isAlive() && System.nanoTime() - deadlineNs < 0
                && !ThreadJoiner.isExiting(thread)) {
            if (System.nanoTime() - checkNs > 0 && guard.conflict(false) != null) {
                guard.check(() -> !thread.isAlive());
            }
            Uninterrupted.run(() -> LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5)));
        }
    }
}
