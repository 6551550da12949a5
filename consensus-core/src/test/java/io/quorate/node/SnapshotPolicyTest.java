package io.quorate.node;

import static io.quorate.node.SnapshotPolicy.AUTO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.port.Durability;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** By default snapshots follow the size of the state; limits that are set stay as they are. */
class SnapshotPolicyTest {
    private static final long MIB = 1 << 20;
    private static final long GIB = 1 << 30;

    private static NodeConfigBuilder config() {
        return NodeConfig.builder().cluster(1).self(1).member(1, "").transport("loopback")
                .storage("memory", Durability.MEMORY);
    }

    @Test
    void aSmallStateIsWrittenAfterAMillionEntriesOr64MiB() {
        assertEquals(AUTO, config().build().snapshots());
        assertFalse(AUTO.isDue(999_999, 63 * MIB, 0, MIB));
        assertTrue(AUTO.isDue(1_000_000, 40 * MIB, 0, MIB));
        assertTrue(AUTO.isDue(1_000, 64 * MIB, 0, MIB));
        assertEquals(100_000, AUTO.keep(80, MIB));
        assertEquals(512, AUTO.keep(64 << 10, MIB));
    }

    /** Entries fill the state up to 8 GiB, and then change it. */
    @ParameterizedTest
    @ValueSource(longs = {48, 1_000, 60_000})
    void logAndSnapshotsStayWithinAFewTimesTheStateAndTheirWorkWithinAFewTimesTheLog(
            final long entryBytes) {
        long snapshot = 0;
        long kept = 0;
        long since = 0;
        long written = 0;
        for (long all = MIB; all <= 40 * GIB; all += MIB) {
            final long state = Math.min(all, 8 * GIB);
            since += MIB;
            if (AUTO.isDue(since / entryBytes, since, 0, snapshot)) {
                final long whileWritten = state / 4;
                assertTrue(snapshot + state + kept + since + whileWritten
                        <= 3.75 * state + 100 * MIB);
                written += state;
                assertTrue(written <= 6 * all, written + " bytes of snapshots for " + all);
                snapshot = state;
                kept = AUTO.keep(entryBytes, snapshot) * entryBytes;
                since = 0;
            }
        }
        assertEquals(8 * GIB, snapshot);
    }

    @Test
    void aLimitThatIsSetDoesNotFollowTheState() {
        final SnapshotPolicy set = config().set("snapshot.entries", "1000000")
                .set("snapshot.bytes", "1GiB").set("snapshot.keep", "100000").build().snapshots();
        assertEquals(new SnapshotPolicy(1_000_000, GIB, 0, 100_000), set);
        assertTrue(set.isDue(1_000_000, 40 * MIB, 0, 8 * GIB));
        assertTrue(set.isDue(1, GIB, 0, 8 * GIB));
        assertEquals(100_000, set.keep(64 << 10, MIB));
    }
}
