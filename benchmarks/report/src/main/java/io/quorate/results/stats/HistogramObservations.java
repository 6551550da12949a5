package io.quorate.results.stats;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/**
 * Observations kept as histograms, one per iteration: far too many to keep one by one.
 */
public final class HistogramObservations implements Observations {
    /** Iterations by fork, each with how often every value occurred. */
    private final List<List<SortedMap<Double, Long>>> histograms;
    /** Every value that occurred anywhere, ascending. */
    private final double[] values;
    /** The same iterations by fork, as places in {@link #values}. */
    private final Iteration[][] forks;
    private final long[] totals;
    private final long n;

    /** Iterations by fork; at least one fork, no fork and no iteration empty. */
    public HistogramObservations(final List<List<SortedMap<Double, Long>>> histograms) {
        this.histograms = histograms;
        this.values = histograms.stream().flatMap(List::stream)
                .flatMap(iteration -> iteration.keySet().stream())
                .mapToDouble(Double::doubleValue)
                .sorted().distinct().toArray();
        this.forks = histograms.stream()
                .map(fork -> fork.stream().map(this::placed).toArray(Iteration[]::new))
                .toArray(Iteration[][]::new);
        this.totals = new long[values.length];
        long added = 0;
        for (final Iteration[] fork : forks) {
            for (final Iteration iteration : fork) {
                added += iteration.addTo(totals);
            }
        }
        this.n = added;
    }

    private Iteration placed(final SortedMap<Double, Long> histogram) {
        return new Iteration(
                histogram.keySet().stream().mapToInt(v -> Arrays.binarySearch(values, v)).toArray(),
                histogram.values().stream().mapToLong(Long::longValue).toArray());
    }

    /** Combines these observations with those of further forks. */
    public HistogramObservations and(final HistogramObservations more) {
        final List<List<SortedMap<Double, Long>>> joined = new ArrayList<>(histograms);
        joined.addAll(more.histograms);
        return new HistogramObservations(joined);
    }

    /**
     * Returns a copy without the iterations for which {@code leftOut}, given fork and iteration
     * number, is true; null if none remains.
     */
    public HistogramObservations without(final BiPredicate<Integer, Integer> leftOut) {
        final List<List<SortedMap<Double, Long>>> kept = IntStream.range(0, histograms.size())
                .mapToObj(fork -> IntStream.range(0, histograms.get(fork).size())
                        .filter(place -> !leftOut.test(fork, place))
                        .mapToObj(histograms.get(fork)::get).toList())
                .filter(fork -> !fork.isEmpty()).toList();
        return kept.isEmpty() ? null : new HistogramObservations(kept);
    }

    @Override
    public int forks() {
        return forks.length;
    }

    @Override
    public long n() {
        return n;
    }

    @Override
    public double max() {
        return values[values.length - 1];
    }

    @Override
    public double quantile(final double q) {
        return quantile(totals, n, q);
    }

    private double quantile(final long[] counts, final long observations, final double q) {
        long left = Quantiles.rank(q, observations);
        int i = 0;
        while (left >= counts[i]) {
            left -= counts[i++];
        }
        return values[i];
    }

    @Override
    public long countOf(final int fork) {
        return Arrays.stream(forks[fork])
                .flatMapToLong(iteration -> Arrays.stream(iteration.counts)).sum();
    }

    /** Takes the nearest rank, because neighbouring ranks of a histogram share their bucket. */
    @Override
    public double quantileOfForks(final double q, final int from, final int to) {
        final long[] sums = new long[values.length];
        long observations = 0;
        for (int fork = from; fork < to; fork++) {
            for (final Iteration iteration : forks[fork]) {
                observations += iteration.addTo(sums);
            }
        }
        return quantile(sums, observations, q);
    }

    /** One histogram, laid over all values: how often the value at each place occurred. */
    private static final class Iteration {
        private final int[] places;
        private final long[] counts;

        Iteration(final int[] places, final long[] counts) {
            this.places = places;
            this.counts = counts;
        }

        long addTo(final long[] sums) {
            long added = 0;
            for (int i = 0; i < places.length; i++) {
                sums[places[i]] += counts[i];
                added += counts[i];
            }
            return added;
        }
    }
}
