package io.quorate.results.compare;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.results.compare.ComparisonRow.ComparisonVerdict;
import io.quorate.results.run.BenchmarkMetric;
import io.quorate.results.stats.Interval;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComparisonRowTest {
    @ParameterizedTest
    @CsvSource({
        "0.80, 0.75, 0.85, 8, DIFFERENT",
        "1.20, 1.15, 1.25, 8, DIFFERENT",
        "1.00, 0.97, 1.03, 8, EQUIVALENT",
        "1.02, 1.01, 1.03, 8, EQUIVALENT",
        "1.00, 0.90, 1.10, 8, INCONCLUSIVE",
        "1.04, 0.99, 1.09, 8, INCONCLUSIVE",
        "0.50, 0.49, 0.51, 1, INCONCLUSIVE",
        "NaN, NaN, NaN, 8, INCONCLUSIVE",
    })
    void aVerdictFollowsFromTheInterval(
            final double estimate,
            final double low,
            final double high,
            final int forks,
            final ComparisonVerdict verdict) {
        assertEquals(verdict, ComparisonVerdict.of(new Interval(estimate, low, high), 0.05, forks));
    }

    @ParameterizedTest
    @CsvSource({
        "1.00, 0.90, 1.10, 1, 3",      // one fork has no spread: get four
        "1.00, 0.94, 1.06, 8, 4",      // a little too wide for the band
        "1.20, 0.98, 1.47, 4, 1",      // all but excludes 1
        "1.0244, 0.6, 1.6, 4, 100",    // as far from 1 as from the band, and wide
        "NaN, NaN, NaN, 8, 0",
        "0, 0, 0, 8, 0",
    })
    void anInconclusiveRowSaysHowManyForksWouldTell(
            final double estimate,
            final double low,
            final double high,
            final int forks,
            final int more) {
        assertEquals(more, ComparisonRow.moreForks(new Interval(estimate, low, high), forks,
                0.05, 1));
    }

    @Test
    void theClearestRowIsAskedMostAndTheNextOnesLessOnceItDiffers() {
        assertArrayEquals(new int[] {3, 4, 2, 2},
                HolmCorrection.divisors(List.of(0.012, 0.001, 0.04, 0.3)));
        assertArrayEquals(new int[] {2, 2}, HolmCorrection.divisors(List.of(0.04, 0.03)));
    }

    @Test
    void aRowIsFoundByWordsOfIt() {
        final ComparisonRow row = new ComparisonRow("FailoverTime.failover",
                new TreeMap<>(Map.of("nodes", "5")), BenchmarkMetric.headline("failover"), 0.99,
                null, null, new Interval(1, 0.9, 1.1), ComparisonVerdict.INCONCLUSIVE, 0);
        assertTrue(row.isCalled("failover p99") && row.isCalled("nodes=5"));
        assertFalse(row.isCalled("failover p50") || row.isCalled("failover p9"));
    }
}
