package io.quorate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.node.Outcome;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RetryDelayTest {
    private static final long USUAL_NS = 16_000;

    private final RetryDelay retryDelay = new RetryDelay(USUAL_NS, 0);
    private long nowNs;

    private long lengthNs(final Outcome refusal) {
        final long fromNs = nowNs;
        retryDelay.begin(nowNs, refusal);
        while (!retryDelay.isOver(nowNs)) {
            nowNs += 1_000;
        }
        return nowNs - fromNs;
    }

    private List<Long> lengthsNs(final int count, final Outcome refusal) {
        final List<Long> lengths = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            lengths.add(lengthNs(refusal));
        }
        return lengths;
    }

    @Test
    void withoutALeaderDelaysAreShortForAnElectionAndThenDouble() {
        lengthsNs(15, Outcome.NOT_LEADER).forEach(ns -> assertEquals(1_000, ns));
        assertEquals(List.of(1_000L, 2_000L, 4_000L, 8_000L, 16_000L, 16_000L),
                lengthsNs(6, Outcome.INDETERMINATE));
    }

    @Test
    void delaysDoubleWhileTheLogIsFull() {
        assertEquals(List.of(1_000L, 2_000L, 4_000L, 8_000L, 16_000L),
                lengthsNs(5, Outcome.BACK_PRESSURED));
    }

    @Test
    void eachRefusalForOverloadDoublesTheDelay() {
        assertEquals(List.of(32_000L, 64_000L, 128_000L), lengthsNs(3, Outcome.OVERLOADED));
    }

    @Test
    void aSuccessMakesDelaysShortAgain() {
        lengthsNs(30, Outcome.NOT_LEADER);
        retryDelay.reset();
        assertEquals(1_000, lengthNs(Outcome.NOT_LEADER));
    }
}
