package io.quorate.locks;

import java.lang.System.Logger.Level;

/**
 * Receives the changes of watched keys; see {@link Session#watch}. The calls come one at a time,
 * and may block. What they throw is logged, and the watch goes on.
 */
@FunctionalInterface
public interface Watcher {
    /** A key was put or removed. */
    void onChange(Change change);

    /**
     * The present state, which replaces all that the watcher knows. It comes first, unless the
     * watch goes on from a version, and whenever changes were missed that the cluster no longer
     * has. By default it is passed to {@link #onChange}, removals first. A watcher that keeps keys
     * from an earlier watch must override this, and drop those that the state lacks.
     */
    default void onState(final State state) {
        state.removed().forEach(this::onChange);
        state.entries().forEach(this::onChange);
    }

    /** The watch has ended, as its client was closed or the cluster refuses it. */
    default void onFailure(final String reason) {
        SystemScheduler.LOGGER.log(Level.WARNING, reason);
    }
}
