package io.quorate.benchmarks.doctor;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/**
 * The timer jitter of this host: by how much a thread oversleeps that waits for a millisecond. The
 * heartbeats and timeouts of an idle node are late by as much.
 *
 * @param stepNs      the smallest step of the clock, in nanoseconds
 * @param overshootNs by how much each wait was overslept, in nanoseconds
 */
public record TimerJitterProbe(long stepNs, Histogram overshootNs) {
    private static final long WAIT_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long LONGEST_NS = TimeUnit.MINUTES.toNanos(1);
    private static final int STEPS = 100_000;

    /** Measures the jitter for that many nanoseconds. */
    public static TimerJitterProbe take(final long durationNs) {
        final Histogram overshootNs = new Histogram(LONGEST_NS, 3);
        final long endNs = System.nanoTime() + durationNs;
        while (System.nanoTime() - endNs < 0) {
            final long beganNs = System.nanoTime();
            LockSupport.parkNanos(WAIT_NS);
            final long lateNs = System.nanoTime() - beganNs - WAIT_NS;
            overshootNs.recordValue(Math.min(LONGEST_NS, Math.max(0, lateNs)));
        }
        return new TimerJitterProbe(step(), overshootNs);
    }

    private static long step() {
        long smallest = Long.MAX_VALUE;
        long before = System.nanoTime();
        for (int i = 0; i < STEPS; i++) {
            final long now = System.nanoTime();
            if (now > before) {
                smallest = Math.min(smallest, now - before);
            }
            before = now;
        }
        return smallest;
    }

    /** Returns the longest oversleep of a wait, in nanoseconds. */
    public long hiccupNs() {
        return overshootNs.getMaxValue();
    }
}
