package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class SnapshotLoadingTest {
    private static final long MIB = 1 << 20;

    @Test
    void aLargeSnapshotIsShownInTenthsWhileItIsReceivedAndThenRestored() {
        assertEquals("; receives a snapshot: 40 % of 500 MiB",
                SnapshotLoading.of(500 * MIB, 249 * MIB, 0));
        assertEquals("; restores a snapshot: 10 % of 500 MiB",
                SnapshotLoading.of(500 * MIB, 500 * MIB, 50 * MIB));
    }

    @Test
    void nothingIsSaidOfASmallOneOrOfNone() {
        assertEquals("", SnapshotLoading.of(MIB, 0, 0));
        assertEquals("", SnapshotLoading.of(0, 0, 0));
    }
}
