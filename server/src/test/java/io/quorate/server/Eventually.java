package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for what processes and networks do in their own time. */
final class Eventually {
    private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(2);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private Eventually() {
    }

    /** Returns once the condition holds; fails after two minutes. */
    static void until(final String what, final BooleanSupplier condition) {
        final long beganNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() - beganNs < TIMEOUT_NS, "waited in vain for " + what);
            LockSupport.parkNanos(PAUSE_NS);
        }
    }
}
