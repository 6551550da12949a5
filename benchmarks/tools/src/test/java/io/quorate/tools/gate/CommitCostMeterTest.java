package io.quorate.tools.gate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.SortedMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
class CommitCostMeterTest {
    private static final SortedMap<String, Long> COUNTS = CommitCostMeter.count();

    @Test
    void commandsThatWaitForEachOtherAreSyncedOneByOneByEveryMember() {
        final int forNoOps = 2;                          // which end the intervals of checksums

        assertEquals(3000 + forNoOps, COUNTS.get("commits_1000.nodes_3.in_one_sync_1.syncs"));
        assertEquals(5000 + forNoOps, COUNTS.get("commits_1000.nodes_5.in_one_sync_1.syncs"));
    }

    @Test
    void whatComesDuringASyncSharesTheNext() {
        final long syncs = COUNTS.get("commits_1000.nodes_3.in_one_sync_100.syncs");

        assertTrue(syncs >= 3 * 10 && syncs <= 3 * 15, syncs + " syncs of 1000 commands");
    }

    @ParameterizedTest
    @ValueSource(ints = {32, 1024})
    void aCommandIsCopiedOnceFromAClientsFrameToTheLog(final int bytes) {
        assertEquals(1000, COUNTS.get("puts_1000.bytes_" + bytes + ".frame_to_log.copies"));
    }

    @ParameterizedTest
    @ValueSource(ints = {32, 1024, 16_384})
    void aPutThatOverwritesAKeyAllocatesNothing(final int bytes) {
        assertEquals(0, COUNTS.get("puts_1000.bytes_" + bytes + ".allocated_bytes"));
    }
}
