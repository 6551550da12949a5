package io.quorate.internal.aeron.driver;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class DriverPausesTest {
    private static final long MS = 1_000_000;

    private final DriverPauses pauses = new DriverPauses(0);

    @Test
    void aDriverThatRunsOftenHasNotPaused() {
        for (long ms = 500; ms <= 5_000; ms += 500) {
            pauses.onCycle(ms * MS);
        }

        assertFalse(pauses.hasPaused(MS, 5_100 * MS));
    }

    @Test
    void aPauseCountsEvenIfTheClientWakesBeforeTheDriver() {
        pauses.onCycle(100 * MS);

        assertTrue(pauses.hasPaused(100 * MS, 2_000 * MS));
    }

    @Test
    void aPauseThatHasEndedCountsOnlyForAClientThatHasNotRunSince() {
        pauses.onCycle(2_000 * MS);

        assertTrue(pauses.hasPaused(100 * MS, 2_100 * MS));
        assertFalse(pauses.hasPaused(2_050 * MS, 2_100 * MS));
    }
}
