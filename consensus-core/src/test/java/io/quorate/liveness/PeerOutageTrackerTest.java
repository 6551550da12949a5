package io.quorate.liveness;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class PeerOutageTrackerTest {
    private static final String ADDRESS = "127.0.0.1:9002";

    private final PeerOutageTracker outage = new PeerOutageTracker(2).begin(true);

    @Test
    void aMessageThatWasUnderWayDisprovesNothing() {
        assertTrue(outage.onRefused(ADDRESS) && outage.report(1));
        assertFalse(outage.onHeard());
        assertTrue(outage.onRefused(ADDRESS) && outage.report(2));
    }

    @Test
    void aMessageAfterTheSecondReportDisprovesQueuedAndLaterRefusals() {
        outage.report(1);
        outage.report(2);
        assertTrue(outage.onHeard());
        assertFalse(outage.report(3));
        assertFalse(outage.onRefused(ADDRESS));
    }

    @Test
    void refusalsThatQueuedUpDuringAPauseCountAsOneReport() {
        assertTrue(outage.report(1));
        assertFalse(outage.report(1));
        assertFalse(outage.onHeard());
    }

    @Test
    void aRefusalProvesNothingAfterAConnectionWasResetOrTimedOut() {
        assertFalse(new PeerOutageTracker(2).begin(false).onRefused(ADDRESS));
    }
}
