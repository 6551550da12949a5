package io.quorate.benchmarks;

import io.quorate.benchmarks.load.RecordedClosedLoop;
import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.RigConfig;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The pace of the closed loop that runs while a snapshot or a catch-up is timed. Over a network
 * each window takes a round trip, so the usual numbers would take minutes and blur the time.
 *
 * @param step       commands between two checks of what is timed
 * @param baseline   commands of the baseline
 * @param fillWindow the widest window that is of use while nothing is measured
 * @param limit      how long a snapshot or a catch-up may take
 */
record BackgroundLoadPace(int step, long baseline, int fillWindow, Duration limit) {
    private static final int STEP = 16;
    private static final int BASELINE_WINDOWS = 5_000;
    private static final long BASELINE_NS = TimeUnit.SECONDS.toNanos(5);     // over a network
    private static final int FILL_WINDOW = 1024;
    private static final int DISTANT_FILL_WINDOW = 32_768;
    private static final Duration LIMIT = Duration.ofMinutes(5);     // JMH interrupts after ten

    /**
     * Runs the load until a condition holds. The load itself fails only if commits stop.
     *
     * @param what names the condition, for the exception
     * @throws IllegalStateException if it does not hold within the limit
     */
    void runUntil(final ClusterRig rig, final RecordedClosedLoop load, final String what,
            final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + limit.toNanos();
        do {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new IllegalStateException("waited " + limit.toSeconds() + " s for " + what
                        + " while commits went on; try a smaller window, or less data; " + rig);
            }
            load.complete(step);
        } while (!condition.getAsBoolean());
    }

    static BackgroundLoadPace of(final RigConfig config, final int window) {
        final long roundTripNs = config.roundTripNs();
        return roundTripNs == 0
                ? new BackgroundLoadPace(STEP, (long) BASELINE_WINDOWS * window, FILL_WINDOW, LIMIT)
                : new BackgroundLoadPace(Math.min(STEP, window),
                        Math.min(BASELINE_WINDOWS, BASELINE_NS / roundTripNs) * window,
                        DISTANT_FILL_WINDOW, LIMIT);
    }
}
