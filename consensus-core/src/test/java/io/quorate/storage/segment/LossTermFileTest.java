package io.quorate.storage.segment;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.stream.LongStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

class LossTermFileTest {
    private static final Instant NOW = Instant.parse("2027-03-01T12:00:00Z");

    @RepeatedTest(20)
    void aRecoveryFiveSecondsLaterHasTheHigherTermThoughItNeverHeardOfTheFirst() {
        assertTrue(LossTermFile.drawAbove(1, NOW.plusSeconds(5)) > LossTermFile.drawAbove(9, NOW));
    }

    @Test
    void recoveriesFromOneStateAtOneMomentSeldomDrawTheSameTerm() {
        assertTrue(LongStream.generate(() -> LossTermFile.drawAbove(1, NOW)).limit(100).distinct()
                .count() > 80);
    }

    @Test
    void theTermRisesThoughTheClockWasSetBack() {
        final long first = LossTermFile.drawAbove(1, NOW);

        assertTrue(LossTermFile.drawAbove(first + 999, Instant.EPOCH) > first + 999 + 2_000);
    }

    @Test
    void aLogHoldsTheTermThoughTheClockIsCenturiesAhead() {
        assertTrue(LossTermFile.drawAbove(1, Instant.parse("2999-01-01T00:00:00Z")) < 1L << 40);
    }
}
