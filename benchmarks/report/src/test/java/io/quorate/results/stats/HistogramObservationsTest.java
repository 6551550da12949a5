package io.quorate.results.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HistogramObservationsTest {
    private final SplittableRandom random = new SplittableRandom(5);
    private final List<double[]> values = new ArrayList<>();
    private final HistogramObservations counts = counts();

    /** Three forks of four iterations, kept both ways. */
    private HistogramObservations counts() {
        final List<List<SortedMap<Double, Long>>> histograms = new ArrayList<>();
        for (int fork = 0; fork < 3; fork++) {
            final List<SortedMap<Double, Long>> iterations = new ArrayList<>();
            final List<Double> ofFork = new ArrayList<>();
            for (int iteration = 0; iteration < 4; iteration++) {
                final SortedMap<Double, Long> histogram = new TreeMap<>();
                for (int i = 0; i < 100; i++) {
                    final double value = 1000 + random.nextInt(60) * 10;
                    histogram.merge(value, 1L, Long::sum);
                    ofFork.add(value);
                }
                iterations.add(histogram);
            }
            histograms.add(iterations);
            values.add(ofFork.stream().mapToDouble(Double::doubleValue).toArray());
        }
        return new HistogramObservations(histograms);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.001, 0.25, 0.5, 0.9, 0.99, 0.999})
    void aHistogramsQuantileIsThatOfItsValues(final double q) {
        final SingleValueObservations same = new SingleValueObservations(values);
        assertEquals(same.quantile(q), counts.quantile(q));
        assertEquals(same.quantile(q), counts.quantileOfForks(q, 0, 3));
    }

    @Test
    void sizeAndMaximumAreThoseOfTheValues() {
        final SingleValueObservations same = new SingleValueObservations(values);
        assertEquals(same.n(), counts.n());
        assertEquals(same.max(), counts.max());
        assertEquals(same.forks(), counts.forks());
    }

    @Test
    void aForkHasItsOwnCountAndQuantile() {
        assertEquals(400, counts.countOf(1));
        assertEquals(Quantiles.of(values.get(1)).exact(0.9), counts.quantileOfForks(0.9, 1, 2));
    }

    @Test
    void furtherForksAreAdded() {
        assertEquals(6, counts.and(counts).forks());
        assertEquals(2 * counts.n(), counts.and(counts).n());
        assertEquals(counts.quantile(0.9), counts.and(counts).quantile(0.9));
    }
}
