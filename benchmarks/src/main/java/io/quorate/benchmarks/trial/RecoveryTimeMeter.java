package io.quorate.benchmarks.trial;

import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import org.HdrHistogram.Histogram;

/**
 * Measures how long clients still feel an outage after its end: until a request is committed with
 * normal latency while no older one is overdue. Normal is up to twice the 99th percentile of the
 * latencies outside of outages, over all trials of a rig; it takes 100 samples to know that.
 * <pre>
 *   sampling ── t0 fault ── outage ── t7 first commit ── backlog ── t8 normal again
 * </pre>
 * One thread.
 */
final class RecoveryTimeMeter {
    private static final int SAMPLES_MIN = 100;
    private static final int USUAL = 2;                      // times the 99th percentile
    private static final long LONGEST_NS = TimeUnit.MINUTES.toNanos(1);

    private final LongPredicate isAnyDueBefore;
    private final Histogram calm = new Histogram(LONGEST_NS, 3);
    private boolean isCalm;
    private long calmSinceNs;
    private boolean isOutage;
    private boolean isOver;
    private long usualNs;
    private long overNs;

    /** Of a client that tells whether a request due before a time is not committed yet. */
    RecoveryTimeMeter(final LongPredicate isAnyDueBefore) {
        this.isAnyDueBefore = isAnyDueBefore;
    }

    /** Begins a trial. Latency sampling starts after the trial's first commit. */
    void start() {
        isCalm = false;
        isOutage = false;
        isOver = false;
        usualNs = 0;
    }

    /** Records a change of leader. Latency sampling pauses until after the next commit. */
    void upset() {
        isCalm = false;
    }

    /** Computes the threshold for normal latency. Call it before the fault is injected. */
    void learn() {
        usualNs = calm.getTotalCount() < SAMPLES_MIN ? 0
                : USUAL * calm.getValueAtPercentile(99);
    }

    /** Records that the fault was injected, which begins the outage. */
    void onFault() {
        isOutage = true;
    }

    /** Records a committed request, and samples its latency if the cluster is undisturbed. */
    void onCommit(final long dueNs, final long nowNs) {
        if (!isCalm) {
            isCalm = true;
            calmSinceNs = nowNs;
        } else if (!isOutage && dueNs - calmSinceNs >= 0) {
            calm.recordValue(Math.min(LONGEST_NS, Math.max(0, nowNs - dueNs)));
        }
    }

    /** Records a commit after the outage, and checks whether latency is normal again. */
    void onCommitAfter(final long dueNs, final long nowNs) {
        if (canEnd() && !isOver && nowNs - dueNs <= usualNs
                && !isAnyDueBefore.test(nowNs - usualNs)) {
            isOver = true;
            overNs = nowNs;
        }
    }

    /** Whether the normal latency is known, which takes enough samples before the fault. */
    boolean canEnd() {
        return usualNs > 0;
    }

    /** Whether latency is normal again. */
    boolean isOver() {
        return isOver;
    }

    /** Returns when latency became normal again. */
    long overNs() {
        return overNs;
    }
}
