package io.quorate.results.run;

import io.quorate.results.stats.ForkEstimate;
import io.quorate.results.stats.ForkGroups;
import io.quorate.results.stats.Interval;
import io.quorate.results.stats.Observations;
import io.quorate.results.stats.Quantiles.Quantile;
import io.quorate.results.stats.SingleValueObservations;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * One metric of one benchmark with one set of parameters, as a run observed it.
 *
 * @param benchmark    JMH's full name.
 * @param params       JMH's parameters.
 * @param metric       what was observed.
 * @param observations the observations, in nanoseconds or operations per second.
 * @param title        the benchmark's short name, which no other benchmark of its run has.
 */
public record Series(
        String benchmark,
        SortedMap<String, String> params,
        BenchmarkMetric metric,
        Observations observations,
        String title) {
    private static final double RATE_MET = 0.99;

    public Series {
        params = Collections.unmodifiableSortedMap(new TreeMap<>(params));
    }

    /** A series whose benchmark needs no package to be told from others. */
    public Series(final String benchmark, final SortedMap<String, String> params,
            final BenchmarkMetric metric, final Observations observations) {
        this(benchmark, params, metric, observations, titleOf(benchmark));
    }

    /**
     * Returns whether this project defines what a benchmark's parameters mean. A name without a
     * package is that of a latency log.
     */
    public static boolean isOurs(final String benchmark) {
        return benchmark.matches("(io\\.quorate|scenario)\\..*|[^.]*");
    }

    /** Shortens a full name of JMH to one such as {@code FailoverTime.failover}. */
    public static String titleOf(final String benchmark) {
        final int method = benchmark.lastIndexOf('.');
        final int type = benchmark.lastIndexOf('.', method - 1);
        return benchmark.substring(type + 1).replaceFirst("Benchmark(?=\\.|$)", "");
    }

    /**
     * Returns the names of the parameters whose values differ among the series of
     * {@code benchmark}.
     */
    public static Set<String> varying(final String benchmark, final List<Series> all) {
        return Parameters.varying(all.stream()
                .filter(series -> series.benchmark().equals(benchmark))
                .map(Series::params).toList());
    }

    /** The values of the named parameters. */
    public SortedMap<String, String> params(final Set<String> names) {
        return Parameters.only(names, params);
    }

    /**
     * Whether this series is an open loop's throughput, and fell below 99 % of the offered rate in
     * the mean of any fork. That fork's backlog is in the latencies, however well the others did.
     */
    public boolean missedItsRate() {
        final String rate = params.getOrDefault("rate", "");
        return isOurs(benchmark) && metric.unit() == BenchmarkMetric.Unit.OPS_PER_SECOND
                && rate.matches("\\d+")
                && observations instanceof SingleValueObservations rates
                && IntStream.range(0, rates.forks())
                        .mapToDouble(fork -> Arrays.stream(rates.ofFork(fork)).average().orElse(0))
                        .anyMatch(achieved -> achieved < RATE_MET * Double.parseDouble(rate));
    }

    /**
     * Returns quantile {@code q} with its 95 % interval, as every table and chart shows it. Empty
     * if all forks together have too few observations.
     */
    public Optional<Interval> figure(final double q) {
        if (!quantile(q).isSupported()) {
            return Optional.empty();
        }
        final double[] forks = byFork(q);
        return Optional.of(forks.length == 1 ? Interval.unbounded(forks[0])
                : ForkEstimate.of(forks).interval());
    }

    /** Estimates this series' quantile {@code q} divided by that of another of the same run. */
    public ForkEstimate relativeTo(final Series other, final double q) {
        return ForkEstimate.ofTurns(byFork(q), other.byFork(q));
    }

    /**
     * Returns quantile {@code q} of each repetition: a fork, or a {@link ForkGroups group} of them.
     * Returns only the quantile of all observations if there is one repetition, or if one is
     * not positive and so has no logarithm.
     */
    public double[] byFork(final double q) {
        final double[] groups = ForkGroups.quantiles(observations, q);
        return groups.length > 1 && Arrays.stream(groups).allMatch(figure -> figure > 0) ? groups
                : new double[] {observations.quantileOfForks(q, 0, observations.forks())};
    }

    /** A quantile if there are enough observations for it, else the reason why not. */
    public Quantile quantile(final double q) {
        final long n = observations.n();
        final boolean supported = metric.isAverage() || n >= Quantile.needed(q);
        return new Quantile(
                q, n,
                supported ? OptionalDouble.of(observations.quantile(q))
                        : OptionalDouble.empty(),
                observations.max());
    }
}
