package io.quorate.internal.waits;

import io.quorate.internal.threads.Uninterrupted;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Refuses a wait on a thread that must run for the wait to end. Any thread may call it. */
@FunctionalInterface
public interface WaitGuard {
    /** How long an application may take to hand its loop over to another thread. */
    long HAND_OVER_NS = TimeUnit.SECONDS.toNanos(2);

    /**
     * Returns a sentence on why the calling thread must not wait; null if it may.
     *
     * @param orRanLast whether to count the loops that this thread ran last and has left, which
     *                  another thread may still take over
     */
    String conflict(boolean orRanLast);

    /** Throws an {@link IllegalStateException} if the calling thread must not wait. */
    default void check() {
        check(() -> false);
    }

    /**
     * Throws an {@link IllegalStateException} if the calling thread must not wait. Between two
     * cycles of an application's loop, another thread first gets {@link #HAND_OVER_NS} to run it.
     *
     * @param isOver whether the wait has ended, in which case nothing is thrown
     */
    default void check(final BooleanSupplier isOver) {
        final long beganNs = System.nanoTime();
        while (!isOver.getAsBoolean() && conflict(true) != null) {
            final String conflict = conflict(System.nanoTime() - beganNs > HAND_OVER_NS);
            if (conflict != null) {
                throw new IllegalStateException(conflict);
            }
            Uninterrupted.run(() -> LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(100)));
        }
    }
}
