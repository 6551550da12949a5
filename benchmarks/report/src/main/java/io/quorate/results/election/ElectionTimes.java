package io.quorate.results.election;

import io.quorate.results.run.BenchmarkMetric;
import io.quorate.results.run.Series;
import io.quorate.results.stats.Interval;
import io.quorate.results.stats.Observations;
import io.quorate.results.stats.SingleValueObservations;
import java.util.List;
import java.util.TreeMap;

/**
 * How long the elections of one setting took, in milliseconds.
 *
 * @param n     how many there were
 * @param forks JVMs, or seeds of the simulator; 0 if an earlier version did not record them
 * @param p50   their median; NaN where n does not support it
 * @param p99   their 99th percentile; NaN where n does not support it
 * @param max   the longest
 */
public record ElectionTimes(long n, int forks, Interval p50, Interval p99, double max) {
    private static final double NANOS_PER_MILLI = 1e6;

    /** Summarizes a series of nanoseconds. */
    public static ElectionTimes of(final Series series) {
        final Observations all = series.observations();
        return new ElectionTimes(all.n(), all.forks(), figure(series, 0.5), figure(series, 0.99),
                all.max() / NANOS_PER_MILLI);
    }

    /** Summarizes independent repetitions, each with the nanoseconds of its elections. */
    public static ElectionTimes ofForks(final List<double[]> forks) {
        return of(new Series("virtual", new TreeMap<>(), BenchmarkMetric.headline("election"),
                new SingleValueObservations(forks)));
    }

    private static Interval figure(final Series series, final double q) {
        return series.figure(q).orElse(Interval.unbounded(Double.NaN)).dividedBy(NANOS_PER_MILLI);
    }
}
