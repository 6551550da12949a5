package io.quorate.peers.adapter;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for conditions, each with a deadline that suits a machine with other work to do. */
public final class ConditionWaiter {
    /**
     * What starting, electing and catching up may take: on a busy host three processes need more
     * than a minute to elect a leader.
     */
    public static final int SECONDS = 180;
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private ConditionWaiter() {
    }

    /**
     * Waits until {@code condition} holds; throws on timeout, naming {@code what}.
     *
     * @param what describes the condition, for the exception
     * @throws IllegalStateException if it does not hold within {@value #SECONDS} seconds
     */
    public static void await(final String what, final BooleanSupplier condition) {
        if (!holdsInTime(condition)) {
            throw timedOut(what);
        }
    }

    /** Waits until {@code condition} holds; returns false on timeout. */
    public static boolean holdsInTime(final BooleanSupplier condition) {
        final long startNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (isOverdue(startNs)) {
                return false;
            }
            LockSupport.parkNanos(LOOK_NS);
        }
        return true;
    }

    /** Throws, naming {@code what}, if a wait that began at {@code startNs} has lasted too long. */
    public static void requireInTime(final long startNs, final String what) {
        if (isOverdue(startNs)) {
            throw timedOut(what);
        }
    }

    private static boolean isOverdue(final long startNs) {
        return System.nanoTime() - startNs > TimeUnit.SECONDS.toNanos(SECONDS);
    }

    private static IllegalStateException timedOut(final String what) {
        return new IllegalStateException("timed out after " + SECONDS + " s waiting for " + what);
    }
}
