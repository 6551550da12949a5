package io.quorate.results.run;

import io.quorate.results.network.Network;
import io.quorate.results.stats.ForkEstimate;
import io.quorate.results.stats.ForkGroups;
import io.quorate.results.stats.Interval;
import io.quorate.results.stats.Observations;
import io.quorate.results.stats.Quantiles.Quantile;
import io.quorate.results.stats.SingleValueObservations;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.statistics.distribution.BinomialDistribution;

/**
 * One metric of one benchmark with one set of parameters, as a run observed it.
 *
 * @param benchmark    JMH's full name.
 * @param params       JMH's parameters.
 * @param metric       what was observed.
 * @param observations the observations, in nanoseconds or operations per second.
 */
public record Series(
        String benchmark,
        SortedMap<String, String> params,
        BenchmarkMetric metric,
        Observations observations) {

    private static final double RATE_MET = 0.99;
    private static final double TAIL = 0.025;
    private static final int BRIEF_LETTERS = 24;

    public Series {
        params = Collections.unmodifiableSortedMap(new TreeMap<>(params));
    }

    /**
     * Returns the benchmark's short name: {@code FailoverTime.failover} for
     * {@code io.quorate.benchmarks.FailoverTimeBenchmark.failover}.
     */
    public String title() {
        return titleOf(benchmark);
    }

    /** Returns the {@linkplain #title() short name} for a full name of JMH. */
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
        return varying(all.stream().filter(series -> series.benchmark().equals(benchmark))
                .map(Series::params).toList());
    }

    /** Returns the names whose values differ among these sets of parameters. */
    public static Set<String> varying(final List<SortedMap<String, String>> params) {
        final Set<String> names = new TreeSet<>();
        params.forEach(each -> names.addAll(each.keySet()));
        names.removeIf(name -> params.stream()
                .map(each -> each.getOrDefault(name, "")).distinct().count() == 1);
        return names;
    }

    /** The values of the named parameters. */
    public SortedMap<String, String> params(final Set<String> names) {
        final SortedMap<String, String> some = new TreeMap<>(params);
        some.keySet().retainAll(names);
        return some;
    }

    /** Formats parameters as {@code name=value}, separated by spaces, for a table. */
    public static String text(final Map<String, String> params) {
        return params.entrySet().stream()
                .map(param -> param.getKey() + "=" + param.getValue())
                .collect(Collectors.joining(" "));
    }

    /** Shortens a long value, such as a whole network, so that it still differs from others. */
    public static String brief(final String value) {
        return Network.parse(value).map(Network::name).orElse(value.length() <= BRIEF_LETTERS
                ? value : ".." + value.substring(value.length() - BRIEF_LETTERS + 2));
    }

    /**
     * Whether this series is an open loop's throughput, and fell below 99 % of the offered rate in
     * the mean of any fork. That fork's backlog is in the latencies, however well the others did.
     */
    public boolean missedItsRate() {
        final String rate = params.getOrDefault("rate", "");
        return metric.unit() == BenchmarkMetric.Unit.OPS_PER_SECOND && rate.matches("\\d+")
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

    /**
     * Returns the median of a series that has one fork, with a 95 % interval from the ranks of its
     * observations. That says how much they vary, but not how much forks do. It needs six of them.
     */
    public Optional<Interval> medianOfOneFork() {
        if (observations.forks() > 1 || !(observations instanceof SingleValueObservations values)) {
            return figure(0.5);
        }
        final double[] sorted = Arrays.stream(values.ofFork(0)).sorted().toArray();
        final int rank =
                BinomialDistribution.of(sorted.length, 0.5).inverseCumulativeProbability(TAIL);
        return figure(0.5).map(median -> rank == 0 ? median
                : new Interval(median.estimate(), sorted[rank - 1], sorted[sorted.length - rank]));
    }

    /** Estimates this series' quantile {@code q} divided by that of another of the same run. */
    public ForkEstimate relativeTo(final Series other, final double q) {
        return ForkEstimate.ofTurns(byFork(q), other.byFork(q));
    }

    /**
     * Returns quantile {@code q} of each repetition: a fork, or a {@link ForkGroups group} of them.
     * Returns only the exact quantile of all observations if there is one repetition, or if one is
     * not positive and so has no logarithm.
     */
    public double[] byFork(final double q) {
        final double[] groups = ForkGroups.quantiles(observations, q);
        return groups.length > 1 && Arrays.stream(groups).allMatch(figure -> figure > 0) ? groups
                : new double[] {observations.quantile(q)};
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
