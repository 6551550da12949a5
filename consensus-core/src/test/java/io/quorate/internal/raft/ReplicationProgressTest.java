package io.quorate.internal.raft;

import static io.quorate.internal.raft.ReplicationProgress.State.PROBE;
import static io.quorate.internal.raft.ReplicationProgress.State.REPLICATE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** Where a probe begins and when it ends, so that a peer gets no entries that it has already. */
class ReplicationProgressTest {
    private static final int BYTES = 100;

    private final ReplicationProgress peer =
            new ReplicationProgress(2, 1, TestMember.config(1, 3, 1, 0));

    @Test
    void aHeartbeatThatOvertakesTheFirstProbeDoesNotEndIt() {
        peer.begin(1, 0, 0);
        peer.sent(5, BYTES);
        peer.accepted(0, 0);
        assertEquals(PROBE, peer.state());
        peer.accepted(5, 5);
        assertEquals(REPLICATE, peer.state());
    }

    @Test
    void afterARestartTheRejectionOfAnOldMessageIsIgnored() {
        replicateUpTo(5);
        peer.sent(900, BYTES);
        restart();
        peer.accepted(5, 5);
        assertEquals(PROBE, peer.state());
        peer.sent(10, BYTES);
        peer.rejected(900, 5);
        assertFalse(peer.isDue(1_000), "the probe is still in flight");
        peer.accepted(10, 10);
        assertEquals(REPLICATE, peer.state());
        assertEquals(11, peer.nextIndex());
    }

    @Test
    void afterARestartWithNothingInFlightAHeartbeatIsEnough() {
        replicateUpTo(5);
        restart();
        peer.accepted(5, 5);
        assertEquals(REPLICATE, peer.state());
    }

    @Test
    void aRestartDuringAProbeDoesNotMoveItToTheStartOfTheLog() {
        peer.begin(601, 0, 0);
        assertTrue(peer.checkIncarnation(1, 1, 2));
        peer.sent(601, BYTES);
        restart();
        assertEquals(601, peer.nextIndex());
        assertTrue(peer.isDue(601), "the probe is sent again");
    }

    @Test
    void aPeerThatLostEntriesInARestartMovesTheProbeBack() {
        peer.begin(601, 0, 0);
        assertTrue(peer.checkIncarnation(1, 1, 2));
        restart();
        peer.sent(601, BYTES);
        peer.rejected(600, 400);
        assertEquals(401, peer.nextIndex());
    }

    private void replicateUpTo(final long index) {
        peer.begin(1, 0, 0);
        assertTrue(peer.checkIncarnation(1, 1, 2));
        peer.sent(index, BYTES);
        peer.accepted(index, index);
    }

    private void restart() {
        assertFalse(peer.checkIncarnation(2, 2, 3));
    }
}
