package io.quorate.results;

/** Everything that a run observed of one metric: forks, and in each fork its observations. */
public sealed interface Observations permits SingleValueObservations, HistogramObservations {
    /** Returns the number of forks (JVMs), at least 1. */
    int forks();

    /** How many observations there are in all, at least 1. */
    long n();

    double max();

    /**
     * Returns quantile {@code q} of all observations, even if the sample is too small to be
     * reliable. {@code q} lies between 0 and 1, exclusive.
     */
    double quantile(double q);

    /** The quantile in (0, 1) of each fork by itself. */
    double[] quantiles(double q);

    /** Returns the smallest number of observations in any fork. */
    long fewest();

    /** Creates a resampler of quantile {@code q} for the bootstrap. Each thread needs its own. */
    Resampler resampler(double q);
}
