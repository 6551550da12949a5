package io.quorate.sim;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.quorate.port.Durability;
import org.junit.jupiter.api.Test;

/** Seeds of the operator's procedures that once broke a rule. */
class RecoverySimulationTest {
    private static void assertOneHistory(final long seed, final Durability durability) {
        assertDoesNotThrow(
                new SimulationRun(Simulation.of(seed).durability(durability))::runAccidents);
    }

    @Test
    void aRepeatedRecoverReplacesItsEntryOnALogWhoseCutAloneIsNotDurable() {
        assertOneHistory(101, Durability.PAGE_CACHE);
        assertOneHistory(392, Durability.FSYNC);
    }

    @Test
    void aLateMemberStaysOutsideAHistoryThatLacksTheIdentityOfItsCluster() {
        assertOneHistory(646, Durability.FSYNC);
    }
}
