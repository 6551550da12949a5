package io.quorate.studies;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.results.compare.IntervalCoverage;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class MeasurementSelfTestTest {
    @TempDir
    private Path results;
    private MeasurementSelfTest selfTest;

    @BeforeEach
    void prepare() {
        selfTest = new MeasurementSelfTest(results);
    }

    private static void assertPasses(final MeasurementSelfTest.Outcome outcome) {
        assertTrue(outcome.passes(), outcome.toString());
    }

    @Test
    @Tag("long")
    void equalThingsAreNotCalledDifferentMoreOftenThanChanceAllows() {
        assertPasses(selfTest.equalThings(20));
    }

    @Test
    void aDelayInTheHandlingOfVotesIsFoundAndAttributedToTheVote() {
        assertPasses(selfTest.plantedDelay());
    }

    @Test
    void theCoverageOfAnIntervalIsCountedAndHeldAgainstChance() {
        final MeasurementSelfTest.Outcome outcome = selfTest.coverage(IntervalCoverage.Kind.GOAL);
        assertPasses(outcome);
        assertTrue(outcome.found().matches(
                "contains the true value in 9[3-7]\\d of 1000 runs; required: at least 927"),
                outcome.found());
    }

    @Test
    void aStallIsSeenByTheOpenLoopAndNotByTheClosedOne() {
        assertPasses(selfTest.plantedStall());
    }
}
