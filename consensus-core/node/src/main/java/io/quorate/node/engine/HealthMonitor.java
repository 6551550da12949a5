package io.quorate.node.engine;

import io.quorate.node.Health;
import io.quorate.node.HealthLimits;

/**
 * Judges once in a duty cycle whether this node is fit to lead: how long the disk takes for the log
 * or for its probe, how long committed entries wait to be applied, and how late the duty cycles
 * are.
 */
final class HealthMonitor {
    private final OldestEntryAge syncing;
    private final OldestEntryAge applying;
    private final HealthIndicator disk;
    private final HealthIndicator apply;
    private final HealthIndicator loop;
    private long nowNs;
    private long lateNs;
    private long probedNs;
    private boolean isBegun;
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

    /** Computes and returns the node's health from this cycle's positions in the log. */
    Health judge(final long lastIndex, final long durableIndex, final long commitIndex,
            final long appliedIndex) {
        syncing.update(nowNs, lastIndex, durableIndex);
        applying.update(nowNs, commitIndex, appliedIndex);
        final boolean isDiskUnhealthy = disk.report(nowNs, diskNs());
        final boolean isApplyUnhealthy = apply.report(nowNs, applying.ageNs(nowNs));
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
    long applyNs() {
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
}
