package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.raft.MemberRole;
import io.quorate.wire.Message;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
    void itTellsTheTermOfTheLastEntry() {
        assertEquals(5, MemberStatus.of(body).lastTerm());
    }

    @ParameterizedTest
    @CsvSource({"-1, -1, OLD_BUILD", "0, -1, NOT_UPGRADED", "0, 0, UPGRADED"})
    void theUpgradeIsThatToThisBuildsVersion(final int newest, final int inEffect,
            final UpgradeState expected) {
        body[92] = (byte) (Message.NEWEST_VERSION + newest);
        body[93] = (byte) (Message.NEWEST_VERSION + inEffect);

        assertEquals(expected, MemberStatus.of(body).upgrade());
    }

    @Test
    void aShorterOneIsRefused() {
        assertThrows(IllegalArgumentException.class,
                () -> MemberStatus.of(Arrays.copyOf(body, MemberStatus.LENGTH - 1)));
    }
}
