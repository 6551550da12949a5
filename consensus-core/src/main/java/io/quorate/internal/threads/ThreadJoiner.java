package io.quorate.internal.threads;

import java.util.function.BooleanSupplier;

/** Waits until a thread that was told to stop has ended. */
public final class ThreadJoiner {
    private static final long LOOK_MS = 100;             // whether it is in System.exit

    private ThreadJoiner() {
    }

    /**
     * Waits until a thread that was told to stop has ended. An interrupt does not end the wait, and
     * is set again afterwards.
     */
    public static void awaitEnd(final Thread thread) {
        await(thread, false, () -> false);
    }

    /**
     * Waits like {@link #awaitEnd}, but gives up if the thread has called {@link System#exit} and
     * so will never end. Returns whether the thread has ended.
     */
    public static boolean awaitEndOrExit(final Thread thread) {
        return await(thread, true, () -> false);
    }

    /** Waits like {@link #awaitEndOrExit(Thread)}, but returns true once {@code isGivenUp}. */
    public static boolean awaitEndOrExit(final Thread thread, final BooleanSupplier isGivenUp) {
        return await(thread, true, isGivenUp) || !isExiting(thread);
    }

    private static boolean await(final Thread thread, final boolean mayExit,
            final BooleanSupplier isGivenUp) {
        boolean isInterrupted = false;
        while (thread.isAlive() && !(mayExit && isExiting(thread)) && !isGivenUp.getAsBoolean()) {
            try {
                thread.join(mayExit ? LOOK_MS : 0);
            } catch (final InterruptedException e) {
                isInterrupted = true;
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
        return !thread.isAlive();
    }

    /** Whether a thread is in {@link System#exit}, from which it never returns. */
    public static boolean isExiting(final Thread thread) {
        for (final StackTraceElement frame : thread.getStackTrace()) {
            if (frame.getClassName().equals("java.lang.Shutdown")
                    && frame.getMethodName().equals("exit")) {
                return true;
            }
        }
        return false;
    }
}
