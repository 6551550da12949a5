package io.quorate.server.monitoring;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Measures the disk on another thread, so that a disk that hangs keeps no answer waiting. */
final class DiskUseSampler {
    private static final long WAIT_MS = 250;

    private final Supplier<DiskUse> measure;
    private final Executor threads;
    private CompletableFuture<Void> measuring = CompletableFuture.completedFuture(null);
    private volatile DiskUse newest = DiskUse.UNKNOWN;

    DiskUseSampler(final Supplier<DiskUse> measure, final Executor threads) {
        this.measure = measure;
        this.threads = threads;
    }

    /**
     * Returns a new measurement, or the previous one if measuring takes too long. Only one
     * measurement runs at a time.
     */
    DiskUse newest() {
        begin().copy().completeOnTimeout(null, WAIT_MS, TimeUnit.MILLISECONDS).join();
        return newest;
    }

    private synchronized CompletableFuture<Void> begin() {
        if (measuring.isDone()) {
            measuring = CompletableFuture.runAsync(() -> newest = measure.get(), threads);
        }
        return measuring;
    }
}
