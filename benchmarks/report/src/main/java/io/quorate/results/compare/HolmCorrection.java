package io.quorate.results.compare;

import io.quorate.results.stats.Interval;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Holm's correction: of so many rows without any difference, one or more is called different in at
 * most 5 % of all tables. The clearest row must stand out as much as Bonferroni asks, each further
 * one a little less.
 */
final class HolmCorrection {
    private static final double CHANCE = 1 - Interval.CONFIDENCE;

    private HolmCorrection() {
    }

    /** Returns, for each p-value, the number by which to divide its significance level. */
    static int[] divisors(final List<Double> chances) {
        final int[] order = IntStream.range(0, chances.size()).boxed()
                .sorted(Comparator.comparing(chances::get)).mapToInt(Integer::intValue).toArray();
        final int[] divisors = new int[order.length];
        int left = order.length;
        for (final int row : order) {
            divisors[row] = left;
            if (chances.get(row) <= CHANCE / left) {
                left--;                      // it differs: there is one fewer to err on
            }
        }
        return divisors;
    }

    /**
     * Whether the p-value {@code chance} is significant at the level divided by {@code divisor}.
     */
    static boolean isDifferent(final double chance, final int divisor) {
        return chance <= CHANCE / divisor;
    }
}
