package io.quorate.internal.node.health;

import io.quorate.node.Health;
import io.quorate.node.HealthLimits;

/**
 * Judges once in a duty cycle whether this node is fit to lead: how long the disk takes for the log
 * or for its probe, how long committed entries wait to be applied, and how late the duty cycles
 * are.
 */
public final class HealthMonitor {
    private final OldestEntryAge syncing;
    private final OldestEntryAge applying;
    private final HealthIndicator disk;
    private final HealthIndicator apply;
    private final HealthIndicator loop;
    private long nowNs;
    private long lateNs;
    private long probedNs;
    private boolean isBegun;
    private boolean isInCall;
    private Health health = Health.HEALTHY;
    private long sinceNs;

    HealthMonitor(final HealthLimits limits) {
        syncing = new OldestEntryAge(limits.diskNs());
        applying = new OldestEntryAge(limits.applyNs());
        disk = new HealthIndicator(limits.diskNs(), limits.delayNs(), limits.quietNs());
        apply = new HealthIndicator(limits.applyNs(), limits.delayNs(), limits.quietNs());
        loop = new HealthIndicator(limits.loopNs(), limits.delayNs(), limits.quietNs());
    }

    /**
     * Records the start of a duty cycle, and how late it is. Lateness counts from {@code dueNs} or
     * from the previous cycle, whichever is later.
     *
     * @param dueNs the deadline that the previous cycle has left
     */
    void onCycle(final long cycleNs, final long dueNs) {
        final long fromNs = dueNs - nowNs > 0 ? dueNs : nowNs;
        lateNs = isBegun ? Math.max(0, cycleNs - fromNs) : 0;
        isBegun = true;
        nowNs = cycleNs;
    }

    /** Reports how long the disk probe has waited for an answer. */
    void onProbe(final long waitedNs) {
        probedNs = waitedNs;
    }

    /** Sets whether a call of the state machine is under way. Its length alone is not judged. */
    void inCall(final boolean isSo) {
        isInCall = isSo;
    }

    /** Computes and returns the node's health from this cycle's positions in the log. */
    Health judge(final long lastIndex, final long durableIndex, final long commitIndex,
            final long appliedIndex) {
        syncing.update(nowNs, lastIndex, durableIndex);
        applying.update(nowNs, commitIndex, appliedIndex);
        final boolean isDiskUnhealthy = disk.report(nowNs, diskNs());
        final boolean isApplyUnhealthy =
                isInCall ? apply.isUnhealthy : apply.report(nowNs, applying.ageNs(nowNs));
        final boolean isLoopUnhealthy = loop.report(nowNs, lateNs);
        final Health before = health;
        health = isDiskUnhealthy ? Health.SLOW_DISK : isApplyUnhealthy ? Health.SLOW_APPLY
                : isLoopUnhealthy ? Health.SLOW_LOOP : Health.HEALTHY;
        sinceNs = health == before ? sinceNs : nowNs;
        return health;
    }

    /** Returns the most recently computed health. */
    Health health() {
        return health;
    }

    /** Returns the time at which the health last changed. */
    long sinceNs() {
        return sinceNs;
    }

    /**
     * Returns how long the oldest unsynced entry or the disk probe has waited for the disk. Ages
     * far above the health limit are approximate.
     */
    long diskNs() {
        return Math.max(syncing.ageNs(nowNs), probedNs);
    }

    /** The age of the oldest entry that is committed and not applied. */
    public long applyNs() {
        return applying.ageNs(nowNs);
    }

    /** How many entries are committed and not applied. */
    long unapplied() {
        return applying.size();
    }

    /** How late the newest cycle was. */
    long lateNs() {
        return lateNs;
    }

    /**
     * One measurement that can make a node unhealthy. Exceeding the limit once does not; exceeding
     * it again after a while does. The node is healthy again after a quiet time without such an
     * event.
     * <pre>
     *   over the limit   █          ███  █ █                        █
     *                    ├─ delay ──┤      ├──────── quiet ────────┤
     *   unhealthy                   ███████████████████████████████
     * </pre>
     */
    private static final class HealthIndicator {
        private final long boundNs;
        private final long delayNs;
        private final long quietNs;
        private boolean isExceeded;
        private boolean isUnhealthy;
        private long firstNs;
        private long lastNs;

        /** Creates an indicator; it is always healthy if the limit is 0. */
        HealthIndicator(final long boundNs, final long delayNs, final long quietNs) {
            this.boundNs = boundNs;
            this.delayNs = delayNs;
            this.quietNs = quietNs;
        }

        /** Reports the newest measurement; returns whether the node is unhealthy. */
        boolean report(final long nowNs, final long tookNs) {
            if (boundNs > 0 && tookNs > boundNs) {
                firstNs = isExceeded ? firstNs : nowNs;
                lastNs = nowNs;
                isExceeded = true;
                isUnhealthy |= nowNs - firstNs >= delayNs;
            } else if (isExceeded && nowNs - lastNs >= quietNs) {
                isExceeded = false;
                isUnhealthy = false;
            }
            return isUnhealthy;
        }
    }

    /**
     * Tells the age of the oldest entry that waits, from two positions: the last entry that has
     * arrived and the last that is done. It notes the time of an arrival now and then, so the age
     * is too low by that interval at most.
     * <pre>
     *   marks      (120, 3 ms)     (180, 4 ms)    (260, 5 ms)
     *   positions  ───────────┼─────────┼──────────────┼─────
     *                               done = 150: the oldest that waits arrived by 4 ms
     * </pre>
     */
    static final class OldestEntryAge {
        private static final int MARKS = 64;                 // a power of two
        private static final int MARKS_PER_BOUND = 16;

        private final long[] upTo = new long[MARKS];
        private final long[] sinceNs = new long[MARKS];
        private final long spacingNs;
        private long head;
        private long tail;
        private long arrived;
        private long done;

        /** Creates one that tells ages up to a few times that limit; 0 turns it off. */
        OldestEntryAge(final long boundNs) {
            spacingNs = boundNs == 0 ? Long.MAX_VALUE : Math.max(1, boundNs / MARKS_PER_BOUND);
        }

        /** Records the index of the last entry that has arrived, and of the last that is done. */
        void update(final long nowNs, final long arrivedTo, final long doneTo) {
            if (arrivedTo < arrived) {
                head = tail;                     // truncated: the entries that replace them are new
            }
            while (head != tail && upTo[slot(head)] <= doneTo) {
                head++;
            }
            if (arrivedTo > doneTo && isToMark(nowNs, arrivedTo)) {
                upTo[slot(tail)] = arrivedTo;
                sinceNs[slot(tail)] = nowNs;
                tail++;
            }
            arrived = arrivedTo;
            done = doneTo;
        }

        private boolean isToMark(final long nowNs, final long arrivedTo) {
            if (head == tail) {
                return spacingNs != Long.MAX_VALUE;
            }
            final int newest = slot(tail - 1);
            return arrivedTo > upTo[newest] && tail - head < MARKS
                    && nowNs - sinceNs[newest] >= spacingNs;
        }

        /** The age of the oldest entry that waits; 0 if none does. */
        long ageNs(final long nowNs) {
            return head == tail ? 0 : nowNs - sinceNs[slot(head)];
        }

        /** How many entries wait. */
        long size() {
            return Math.max(0, arrived - done);
        }

        private static int slot(final long mark) {
            return (int) mark & MARKS - 1;
        }
    }
}
