package io.quorate.results.stats;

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

    /** Returns the number of observations in one fork, counted from 0. */
    long countOf(int fork);

    /**
     * Estimates quantile {@code q} from the forks {@code from} (inclusive) to {@code to}
     * (exclusive). The result is as often too low as too high, so that it can be averaged.
     */
    double quantileOfForks(double q, int from, int to);
}
