package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.raft.MemberRole;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MemberStatusTest {
    private final byte[] body = new byte[MemberStatus.LENGTH];

    @BeforeEach
    void write() {
        final NodeCounters counters = NodeCounters.inMemory();
        counters.values().set(NodeCounter.SNAPSHOT_LOADING_BYTES, 900);
        counters.values().set(NodeCounter.SNAPSHOT_RECEIVED_BYTES, 800);
        counters.values().set(NodeCounter.SNAPSHOT_RESTORED_BYTES, 70);
        counters.values().set(NodeCounter.LAST_TERM, 5);
        counters.publish();
        MemberStatus.write(new UnsafeBuffer(body), 2, MemberRole.VOTER, counters, "1.2.3");
    }

    @Test
    void itTellsTheVersionAndHowFarASnapshotIsLoaded() {
        assertEquals("1.2.3", MemberStatus.of(body).version());
        assertEquals(new MemberStatus.Loading(900, 800, 70), MemberStatus.of(body).loading());
    }

    @Test
    void onlyTheStatusOfThisBuildHasTheTermOfTheLastEntry() {
        final MemberStatus older = MemberStatus.of(Arrays.copyOf(body, 176));

        assertEquals(5, MemberStatus.of(body).lastTerm());
        assertEquals(MemberStatus.UNKNOWN_TERM, older.lastTerm());
        assertEquals("1.2.3", older.version());
    }

    @Test
    void aShorterOneTellsNeither() {
        final MemberStatus status = MemberStatus.of(Arrays.copyOf(body, MemberStatus.LENGTH_MIN));

        assertEquals("", status.version());
        assertEquals(MemberStatus.Loading.NONE, status.loading());
    }
}
