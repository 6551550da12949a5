package io.quorate.port;

/**
 * Optional: a {@link TransportFactory}, {@link StorageFactory} or {@link LivenessFactory} that
 * implements this lets a second thread call what it opens, while the member's own thread is in a
 * slow call of the state machine. Unless all of a member's parts allow that, such a call also stops
 * its heartbeats.
 *
 * <p>The two threads never call at the same time, and each sees what the other has written. So a
 * part qualifies unless it depends on which thread calls it. A log must also keep a view of
 * entries that are committed and durable valid while entries are appended, and while later ones are
 * truncated.
 */
public interface Lendable {
    /** Returns true. A factory that wraps another returns {@link #is} of that one. */
    default boolean isLendable() {
        return true;
    }

    /** Whether that factory allows a second thread. */
    static boolean is(final Object factory) {
        return factory instanceof Lendable lendable && lendable.isLendable();
    }
}
