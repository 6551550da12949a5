package io.quorate.internal.locks.state;

import io.quorate.port.Timers;
import java.util.HashMap;
import java.util.Map;

/**
 * The coordinator's share of the node's timers. The service may give its own timers any number, so
 * these are scrambled to lie far from small numbers, dates and indexes.
 */
final class CoordinatorTimers {
    private static final long SCRAMBLE = 0xA6D3_51C9_7E48_B20FL;

    private final Map<Long, Runnable> actions = new HashMap<>();
    private Timers timers;

    void use(final Timers nodeTimers) {
        timers = nodeTimers;
    }

    /**
     * Sets the action for deadline {@code id} without scheduling the deadline. That is enough for
     * one restored from a snapshot.
     */
    void register(final long id, final Runnable action) {
        actions.put(id, action);
    }

    /**
     * Sets or moves deadline {@code id} to {@code delayMs} from now, measured in the log's time.
     */
    void set(final long id, final long delayMs) {
        timers.scheduleAfter(id ^ SCRAMBLE, delayMs);
    }

    boolean isRegistered(final long id) {
        return actions.containsKey(id);
    }

    void cancel(final long id) {
        if (actions.remove(id) != null) {
            timers.cancel(id ^ SCRAMBLE);
        }
    }

    /** Whether the node's timer is one of these deadlines. */
    boolean owns(final long timer) {
        return isRegistered(timer ^ SCRAMBLE);
    }

    /** Runs the action of an expired timer; returns false if the timer is the service's. */
    boolean expire(final long timer) {
        final Runnable action = actions.remove(timer ^ SCRAMBLE);
        if (action != null) {
            action.run();
        }
        return action != null;
    }

    /** Forgets the actions; the node clears its timers itself before a restore. */
    void clear() {
        actions.clear();
    }
}
