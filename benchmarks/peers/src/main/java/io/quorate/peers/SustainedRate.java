package io.quorate.peers;

import java.util.function.IntPredicate;

/**
 * Finds the highest rate that a system sustains. It tries rates from the top down, because a rate
 * that is too high fails within a moment, and because one unlucky stall then costs only one step.
 */
final class SustainedRate {
    /** No lower rate is tried. */
    static final int LOWEST = 500;

    private static final double STEP = 0.85;

    private SustainedRate() {
    }

    /**
     * Returns the first rate that {@code isSustained}, or 0 if none is.
     *
     * @param peak the rate of a closed loop, which no open loop can keep without a queue
     */
    static int below(final double peak, final IntPredicate isSustained) {
        for (double rate = STEP * peak; rate >= LOWEST; rate *= STEP) {
            if (isSustained.test((int) rate)) {
                return (int) rate;
            }
        }
        return 0;
    }
}
