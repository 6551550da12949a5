package io.quorate.server.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class SnapshotProgressTextTest {
    private static final long MIB = 1 << 20;

    @Test
    void aLargeSnapshotIsShownInTenthsWhileItIsReceivedAndThenRestored() {
        assertEquals("; receiving a snapshot: 40 % of 500 MiB",
                SnapshotProgressText.of(500 * MIB, 249 * MIB, 0));
        assertEquals("; restoring a snapshot: 10 % of 500 MiB",
                SnapshotProgressText.of(500 * MIB, 500 * MIB, 50 * MIB));
    }

    @Test
    void nothingIsSaidOfASmallOneOrOfNone() {
        assertEquals("", SnapshotProgressText.of(MIB, 0, 0));
        assertEquals("", SnapshotProgressText.of(0, 0, 0));
    }
}
