package io.quorate.results.run;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.results.compare.ComparisonRow;
import io.quorate.results.compare.ComparisonRow.ComparisonVerdict;
import io.quorate.results.stats.Interval;
import io.quorate.results.stats.SingleValueObservations;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SeriesTest {
    private static Series trials(final double[]... forks) {
        return new Series("a.B.c", new TreeMap<>(), BenchmarkMetric.headline("failover"),
                new SingleValueObservations(List.of(forks)));
    }

    /** Fork i, from 1, has {@code trials} trials that all take i. */
    private static Series constantForks(final int forks, final int trials) {
        return trials(IntStream.rangeClosed(1, forks).mapToObj(fork -> IntStream.range(0, trials)
                .mapToDouble(trial -> fork).toArray()).toArray(double[][]::new));
    }

    @Test
    void aMedianIsTheGeometricMeanOfTheForksMediansWithStudentsInterval() {
        final Interval median = trials(new double[] {5, 15}, new double[] {20, 20},
                new double[] {30, 50}).figure(0.5).orElseThrow();
        assertEquals(20, median.estimate(), 1e-9);
        assertEquals(20 * Math.exp(4.302653 * Math.log(2) / Math.sqrt(3)), median.high(), 1e-3);
    }

    @Test
    void oneForkThatMissesTheRateIsEnough() {
        assertTrue(new Series(Runs.COMMIT, new TreeMap<>(Map.of("rate", "100")),
                BenchmarkMetric.throughput(),
                trials(new double[] {100}, new double[] {100, 85, 100},
                        new double[] {100}).observations()).missedItsRate());
    }

    @Test
    void aSingleForkHasItsExactQuantileAndNoInterval() {
        assertEquals(Optional.of(Interval.unbounded(3.5)),
                trials(new double[] {1, 2, 3, 4, 5, 6}).figure(0.5));
    }

    @Test
    void forksThatAreTooShortForATailCountInGroups() {
        assertArrayEquals(new double[] {1, 2, 3, 4}, constantForks(4, 29).byFork(0.9));
        assertArrayEquals(new double[] {2, 4, 7}, constantForks(7, 15).byFork(0.9));
        assertEquals(Optional.of(Interval.unbounded(3)), constantForks(3, 15).figure(0.9));
        assertEquals(Optional.empty(), constantForks(3, 9).figure(0.9));
    }

    @Test
    void aPhaseThatTookNoTimeInOneForkHasAFigureButNoInterval() {
        assertEquals(Optional.of(Interval.unbounded(7)), trials(new double[] {0, 0},
                new double[] {7, 7}, new double[] {9, 9}).figure(0.5));
    }

    @Test
    void aRatioIsTheQuotientOfTheTwoFiguresEvenIfOneSideHasMoreForks() {
        final Series five = constantForks(5, 3);
        final Series four = constantForks(4, 3);
        assertEquals(five.figure(0.5).orElseThrow().estimate()
                / four.figure(0.5).orElseThrow().estimate(),
                five.relativeTo(four, 0.5).interval().estimate(), 1e-12);
    }

    @Test
    void aTailWithoutAnIntervalAsksForTheForksOfFourGroups() {
        final ComparisonRow row = ComparisonRow.of(new TreeMap<>(), constantForks(8, 40),
                constantForks(8, 40), 0.99, true).row().judged(1, 1, 0.05);
        assertEquals(ComparisonVerdict.INCONCLUSIVE, row.verdict());
        assertEquals(4 * 8 - 8, row.moreForks());
    }
}
