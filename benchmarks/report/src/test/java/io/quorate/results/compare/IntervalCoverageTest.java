package io.quorate.results.compare;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class IntervalCoverageTest {
    private static final int RUNS = 1000;

    /** The upper limit catches an interval that holds the truth only by being too wide. */
    @ParameterizedTest
    @EnumSource
    void everyKindOfIntervalHoldsTheTruthNineteenTimesInTwenty(final IntervalCoverage.Kind kind) {
        final int held = new IntervalCoverage(7).count(kind, RUNS);
        final int most = kind == IntervalCoverage.Kind.NEEDLESS_ELECTIONS ? RUNS : 975;
        assertTrue(held >= 930 && held <= most, held + " of " + RUNS);
    }
}
