package io.quorate.results.stats;

import io.quorate.results.stats.Quantiles.Quantile;
import java.util.stream.IntStream;

/**
 * Divides the forks of a series into the repetitions of one quantile. A repetition is one fork. For
 * a tail that a single fork is too short for, it is a group of consecutive forks. A fork is never
 * split, because its observations share one JVM and are not independent.
 */
public final class ForkGroups {
    private ForkGroups() {
    }

    /** Returns quantile {@code q} of each repetition, in the order in which the forks ran. */
    public static double[] quantiles(final Observations observations, final double q) {
        final int groups = count(observations, needed(q));
        return IntStream.range(0, groups).mapToDouble(group -> observations.quantileOfForks(q,
                first(observations, group, groups), first(observations, group + 1, groups)))
                .toArray();
    }

    /** Returns how many forks of {@code perFork} observations make one repetition of {@code q}. */
    public static int forksPerGroup(final double q, final double perFork) {
        return (int) Math.ceil(needed(q) / perFork);
    }

    /** Every fork has a median; a tail needs enough observations to reach beyond it. */
    private static long needed(final double q) {
        return q == 0.5 ? 1 : Quantile.needed(q);
    }

    /** Returns the largest number of groups that all have {@code needed} observations, or 1. */
    private static int count(final Observations observations, final long needed) {
        int groups = observations.forks();
        while (groups > 1 && smallest(observations, groups) < needed) {
            groups--;
        }
        return groups;
    }

    private static long smallest(final Observations observations, final int groups) {
        return IntStream.range(0, groups).mapToLong(group -> IntStream
                .range(first(observations, group, groups), first(observations, group + 1, groups))
                .mapToLong(observations::countOf).sum()).min().orElseThrow();
    }

    private static int first(final Observations observations, final int group, final int groups) {
        return group * observations.forks() / groups;
    }
}
