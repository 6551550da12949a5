package io.quorate.results.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.results.TextTable;
import java.util.List;
import java.util.Random;
import java.util.function.DoubleSupplier;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PerformanceTargetTest {
    /** Two equal systems, five forks each, on a machine that runs at one of two speeds. */
    @Test
    void theIntervalOfARatioHoldsTheTruthNineteenTimesInTwenty() {
        final Random random = new Random(1);
        final DoubleSupplier fork =
                () -> (random.nextBoolean() ? 1.4 : 1) * Math.exp(0.05 * random.nextGaussian());
        int held = 0;
        for (int table = 0; table < 2_000; table++) {
            final double[] a = DoubleStream.generate(fork).limit(5).toArray();
            final double[] b = DoubleStream.generate(fork).limit(5).toArray();
            final double ofMedians = Quantiles.of(a).exact(0.5) / Quantiles.of(b).exact(0.5);
            held += PerformanceTarget.of("ratio", true, 1, ofMedians, ForkEstimate.ofTurns(a, b))
                    .interval().contains(1) ? 1 : 0;
        }
        assertTrue(held >= 0.92 * 2_000, held + " of 2,000");
    }

    @ParameterizedTest
    @CsvSource({
        "true,  0.60, 0.55, 0.65, MET", "true,  0.52, 0.48, 0.56, OPEN",
        "true,  0.40, 0.35, 0.45, MISSED", "false, 0.40, 0.35, 0.45, MET",
        "false, 0.48, 0.44, 0.52, OPEN", "false, 0.60, 0.55, 0.65, MISSED"})
    void aBarIsMetOrMissedOnlyByTheWholeInterval(final boolean isAtLeast, final double measured,
            final double low, final double high, final PerformanceTarget.Verdict verdict) {
        assertEquals(verdict, new PerformanceTarget("share", isAtLeast, 0.5, measured,
                new Interval(measured, low, high)).verdict());
    }

    @Test
    void anIntervalOfAnotherEstimateIsRefused() {
        assertThrows(IllegalArgumentException.class,
                () -> new PerformanceTarget("share", true, 0.5, 0.7, new Interval(0.6, 0.5, 0.8)));
    }

    @Test
    void aSingleForkLeavesABarOpen() {
        final PerformanceTarget bar = new PerformanceTarget("share", false, 1.5, 1.2,
                ForkEstimate.of(1.2)
                        .interval());
        assertEquals(PerformanceTarget.Verdict.OPEN, bar.verdict());
        assertEquals("one fork",
                TextTable.read(PerformanceTarget.table(List.of(bar)).toString()).get(0)
                        .get("95 % interval"));
    }
}
