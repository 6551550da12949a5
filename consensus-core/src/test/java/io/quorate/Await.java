package io.quorate;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Waits for a condition that must become true. The machine may be busy for seconds, so the timeout
 * is long: only a condition that never becomes true fails a test.
 */
public final class Await {
    /** How long anything that must come may take. */
    public static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final long LOOK_NS = 50_000;
    /** A longer wait is usually for a timeout, and looking that often would take a processor. */
    private static final long EAGER_NS = 200_000_000;

    private Await() {}

    /**
     * Returns once it is so.
     *
     * @param what names it, for the failure
     */
    public static void until(final String what, final BooleanSupplier condition) {
        final long startNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - startNs > TIMEOUT.toNanos()) {
                throw new AssertionError("waited " + TIMEOUT.toSeconds() + " s in vain for "
                        + what);
            }
            LockSupport.parkNanos(System.nanoTime() - startNs < EAGER_NS ? LOOK_NS : 10 * LOOK_NS);
        }
    }

    /** Returns what is found, once that is not null. */
    public static <T> T found(final String what, final Supplier<T> looking) {
        final AtomicReference<T> found = new AtomicReference<>();
        until(what, () -> {
            found.set(looking.get());
            return found.get() != null;
        });
        return found.get();
    }
}
