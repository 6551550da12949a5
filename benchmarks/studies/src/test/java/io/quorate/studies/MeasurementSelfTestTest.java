package io.quorate.studies;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
    void aStallIsSeenByTheOpenLoopAndNotByTheClosedOne() {
        assertPasses(selfTest.plantedStall());
    }
}
