package io.quorate.internal.threads;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.agrona.LangUtil;

/**
 * Keeps a caller's interrupt away from work that it would break: an interrupt closes each channel
 * that its thread uses. The interrupt is set again when the work has ended.
 */
public final class Uninterrupted {
    private Uninterrupted() {
    }

    /**
     * Runs {@code work} on the calling thread with its interrupt flag cleared, then restores the
     * flag.
     */
    public static <T> T get(final Supplier<T> work) {
        final boolean isInterrupted = Thread.interrupted();
        try {
            return work.get();
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Runs {@code work} on the calling thread with its interrupt flag cleared, then restores the
     * flag.
     */
    public static void run(final Runnable work) {
        get(() -> {
            work.run();
            return null;
        });
    }

    /**
     * Does long work on a new thread, which no interrupt reaches, and waits for it. Throws what the
     * work throws.
     */
    public static <T> T onNewThread(final String name, final Supplier<T> work) {
        final AtomicReference<T> result = new AtomicReference<>();
        final AtomicReference<Throwable> failure = new AtomicReference<>();
        final Thread thread = new Thread(() -> result.set(work.get()), name);
        thread.setUncaughtExceptionHandler((ended, thrown) -> failure.set(thrown));
        thread.start();
        ThreadJoiner.awaitEnd(thread);
        if (failure.get() != null) {
            LangUtil.rethrowUnchecked(failure.get());
        }
        return result.get();
    }
}
