package io.quorate.results.stats;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/** Observations kept one by one: trials, or the score of each iteration. */
public final class SingleValueObservations implements Observations {
    private final double[][] forks;
    private final Quantiles all;

    /** Observations by fork; at least one fork, and none of them empty. */
    public SingleValueObservations(final List<double[]> forks) {
        this.forks = forks.toArray(double[][]::new);
        this.all = Quantiles.of(forks.stream().flatMapToDouble(Arrays::stream).toArray());
    }

    /** Combines these observations with those of further forks. */
    public SingleValueObservations and(final SingleValueObservations more) {
        final List<double[]> joined = new ArrayList<>(List.of(forks));
        joined.addAll(List.of(more.forks));
        return new SingleValueObservations(joined);
    }

    /**
     * Returns a copy without the observations for which {@code leftOut}, given fork and position,
     * is true; null if none remains.
     */
    public SingleValueObservations without(final BiPredicate<Integer, Integer> leftOut) {
        final List<double[]> kept = new ArrayList<>();
        for (int i = 0; i < forks.length; i++) {
            final int fork = i;
            final double[] values = IntStream.range(0, forks[i].length)
                    .filter(place -> !leftOut.test(fork, place))
                    .mapToDouble(place -> forks[fork][place]).toArray();
            if (values.length > 0) {
                kept.add(values);
            }
        }
        return kept.isEmpty() ? null : new SingleValueObservations(kept);
    }

    /** Returns a copy of one fork's observations, in their original order. */
    public double[] ofFork(final int fork) {
        return forks[fork].clone();
    }

    @Override
    public int forks() {
        return forks.length;
    }

    @Override
    public long n() {
        return all.n();
    }

    @Override
    public double max() {
        return all.max();
    }

    @Override
    public double quantile(final double q) {
        return all.exact(q);
    }

    @Override
    public long countOf(final int fork) {
        return forks[fork].length;
    }

    @Override
    public double quantileOfForks(final double q, final int from, final int to) {
        return Quantiles.of(Arrays.stream(forks, from, to).flatMapToDouble(Arrays::stream)
                .toArray()).interpolated(q);
    }
}
