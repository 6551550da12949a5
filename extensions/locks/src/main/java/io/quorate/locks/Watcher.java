package io.quorate.locks;

import java.lang.System.Logger.Level;

/**
 * Receives the changes of watched keys; see {@link Store#watch}. The calls come one at a time,
 * and may block. What they throw is logged, and the watch goes on.
 */
@FunctionalInterface
public interface Watcher {
    /** Called when a watched key was put or removed. */
    void onChange(Change change);

    /**
     * Receives the current state of all watched keys, which replaces what the watcher knew. Called
     * when a watch starts without a version, and whenever missed changes are no longer available.
     * By default it calls {@link #onChange} for each removal, then for each key.
     *
     * <p>A resumed watch does not know which keys the watcher has from the earlier one, so it
     * cannot list all removals. It fails instead, unless you override this method to drop them.
     */
    default void onState(final State state) {
        state.removed().forEach(change -> CallbackGate.runPart(() -> onChange(change)));
        state.entries().forEach(change -> CallbackGate.runPart(() -> onChange(change)));
    }

    /**
     * Called when the watch has ended: its client was closed, the cluster refused it or was
     * replaced by a restore, it cannot resume, or the keys change faster than their first state can
     * be read. {@link Watch#failure} reports the same.
     *
     * <p>The first state is tried for 20 seconds. A watch that is already running and cannot read a
     * new state only logs a warning, and keeps trying.
     */
    default void onFailure(final String reason) {
        SystemScheduler.LOGGER.log(Level.WARNING, reason);
    }
}
