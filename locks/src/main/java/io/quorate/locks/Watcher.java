package io.quorate.locks;

import java.lang.System.Logger.Level;

/**
 * Receives the changes of watched keys; see {@link Session#watch}. The calls come one at a time,
 * and may block. What they throw is logged, and the watch goes on.
 */
@FunctionalInterface
public interface Watcher {
    /** Called when a watched key was put or removed. */
    void onChange(Change change);

    /**
     * Receives the current state, which replaces all that the watcher knows. It is called first,
     * unless the watch resumes from a version, and again whenever the cluster no longer has changes
     * that the watch missed. By default it passes the state to {@link #onChange}, removals first. A
     * watcher that keeps keys from an earlier watch must override this, and drop those that the
     * state lacks.
     */
    default void onState(final State state) {
        state.removed().forEach(this::onChange);
        state.entries().forEach(this::onChange);
    }

    /** Called when the watch has ended because its client was closed or the cluster refused it. */
    default void onFailure(final String reason) {
        SystemScheduler.LOGGER.log(Level.WARNING, reason);
    }
}
