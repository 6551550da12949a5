package io.quorate.internal.shard;

import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Runs one group, or its client, in a loop of many, and only in rounds in which it may have
 * something to do: a message or request has arrived, its next deadline is reached, or another
 * thread has woken it. So a round costs as much as the groups that work, however many there are.
 *
 * <p>One thread calls everything but {@link #wake}.
 */
public final class ShardRunner {
    /** After that long, any round will do: requests of operators wake no thread. */
    private static final long REST_NS_MAX = 20_000_000;
    /** A deadline that is farther away is none. */
    private static final long DEADLINE_NS_MAX = 3_600_000_000_000L;

    private final IntSupplier cycle;
    private final LongSupplier idleNs;
    private final BooleanSupplier hasInput;
    private boolean isResting;
    private long sinceNs;
    private long deadlineNs;
    private volatile boolean isWoken;

    /**
     * A runner of a group that has not run yet.
     *
     * @param cycle    runs one duty cycle, and returns the amount of work done
     * @param idleNs   after a cycle without work: nanoseconds until the next deadline
     * @param hasInput whether something has arrived for the group
     */
    public ShardRunner(final IntSupplier cycle, final LongSupplier idleNs,
            final BooleanSupplier hasInput) {
        this.cycle = cycle;
        this.idleNs = idleNs;
        this.hasInput = hasInput;
    }

    /**
     * Makes the group run in the next round. Any thread may call it, after adding to the group's
     * queues.
     */
    public void wake() {
        isWoken = true;
    }

    /** Runs a cycle if there may be something to do; returns the amount of work done. */
    public int run(final long nowNs) {
        if (isResting && !isWoken && nowNs - deadlineNs < 0 && nowNs - sinceNs < REST_NS_MAX
                && !hasInput.getAsBoolean()) {
            return 0;
        }
        isWoken = false;                     // before the cycle reads the queues
        final int work = cycle.getAsInt();
        isResting = work == 0;
        if (isResting) {
            sinceNs = nowNs;
            deadlineNs = nowNs + Math.min(idleNs.getAsLong(), DEADLINE_NS_MAX);
        }
        return work;
    }

    /** How long the group may sleep unless something arrives; 0 or less if it has work now. */
    long idleNs(final long nowNs) {
        return isResting && !isWoken ? deadlineNs - nowNs : 0;
    }
}
