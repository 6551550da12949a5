package io.quorate.peers;

import io.quorate.results.run.PeerSeries;
import java.util.function.IntPredicate;

/**
 * Finds the highest rate that a system sustains. It tries rates from the top down, because a rate
 * that is too high fails within a moment. From the first rate that holds it climbs again while the
 * rates hold, so one unlucky stall does not decide.
 */
final class SustainedRate {
    private static final double STEP = 0.85;

    private SustainedRate() {
    }

    /**
     * Returns the last rate that {@code isSustained}, or 0 if none is.
     *
     * @param peak the rate of a closed loop, which no open loop can keep without a queue
     */
    static int below(final double peak, final IntPredicate isSustained) {
        int steps = 1;
        while (!isSustained.test(rate(peak, steps))) {
            steps++;
            if (rate(peak, steps) < PeerSeries.LOWEST_RATE) {
                return 0;
            }
        }
        while (steps > 1 && isSustained.test(rate(peak, steps - 1))) {
            steps--;
        }
        return rate(peak, steps);
    }

    private static int rate(final double peak, final int steps) {
        return (int) Math.max(1, Math.round(peak * Math.pow(STEP, steps)));
    }
}
