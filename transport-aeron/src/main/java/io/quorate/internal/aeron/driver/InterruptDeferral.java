package io.quorate.internal.aeron.driver;

/**
 * Keeps a caller's interrupt away from Aeron, and gives it back afterwards. On an interrupted
 * thread Aeron ends its client and an invoked driver, and the JDK closes their files and sockets.
 * For the hot path, where the lambdas of {@code Uninterrupted} would allocate.
 */
public final class InterruptDeferral {
    private InterruptDeferral() {
    }

    /** Clears the thread's interrupt; returns the argument for {@link #restore}. */
    public static boolean suspend() {
        return Thread.interrupted();
    }

    /** Sets the interrupt again if {@link #suspend} has cleared one. */
    public static void restore(final boolean wasInterrupted) {
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
