package io.quorate.results;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PerformanceTargetTest {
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
