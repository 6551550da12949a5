package io.quorate.results;

import java.util.SplittableRandom;

/**
 * One statistic of one sample, as it is and as it would have come out had the experiment been run
 * again: what {@link BootstrapResampling} needs to know.
 *
 * <p>Not thread-safe: implementations work in scratch space of their own and allocate nothing in
 * {@link #resample}.
 */
public interface Resampler {
    /** How many JVMs the sample comes from; the fork is the unit of replication. */
    int forks();

    /** The statistic of the sample itself. */
    double estimate();

    /**
     * Returns the statistic of one resample: draws forks with replacement, then observations within
     * each.
     */
    double resample(SplittableRandom random);
}
