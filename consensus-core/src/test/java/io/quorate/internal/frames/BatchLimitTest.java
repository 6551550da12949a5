package io.quorate.internal.frames;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Batches are as long as their link allows. */
class BatchLimitTest {
    private static final int CAPACITY = 64 << 10;
    private static final long MS = 1_000_000;

    private final BatchLimit limit = new BatchLimit();
    private long nowNs = -7_000 * MS;

    @ParameterizedTest(name = "{0} kbit/s: {1} bytes")
    @CsvSource({"100, 8192", "1000, 8192", "100000, 65536"})
    void aBusyLinkGetsBatchesThatItCarriesSoon(final long kbits, final int bytes) {
        assertEquals(bytes, carry(kbits, 20));
    }

    @Test
    void aLinkThatBecomesSlowGetsShortBatchesAfterOneLongOne() {
        carry(100_000, 100);
        assertEquals(BatchLimit.SHORTEST, carry(300, 1));
    }

    @Test
    void afterAPauseTheLinkMustProveItsSpeedAgain() {
        carry(100_000, 100);
        assertEquals(BatchLimit.SHORTEST, limit.bytes(CAPACITY, nowNs + 60_000 * MS));
    }

    @Test
    void aBatchNeverExceedsWhatTheTransportTakes() {
        assertEquals(512, limit.bytes(512, nowNs));
    }

    /** Carries batches one after the other; returns the length of the next. */
    private int carry(final long kbits, final int batches) {
        for (int i = 0; i < batches; i++) {
            final int bytes = limit.bytes(CAPACITY, nowNs);
            nowNs += bytes * 8L * MS / kbits;
            limit.onAcknowledged(bytes);
        }
        return limit.bytes(CAPACITY, nowNs);
    }
}
