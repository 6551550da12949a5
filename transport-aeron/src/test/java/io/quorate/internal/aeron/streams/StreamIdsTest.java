package io.quorate.internal.aeron.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StreamIdsTest {
    private static final int LAST_LIFE = (1 << 26) - 1;

    @Test
    void streamIdsOfManyClustersAreDistinct() {
        final Set<Integer> seen = new HashSet<>();
        for (long clusterId = 1; clusterId <= 20; clusterId++) {
            for (int from = 1; from <= 7; from++) {
                for (int to = 1; to <= 7; to++) {
                    seen.add(StreamIds.streamId(clusterId, from, to, StreamIds.CONTROL));
                    seen.add(StreamIds.streamId(clusterId, from, to, StreamIds.BULK));
                }
            }
        }
        assertEquals(20 * 7 * 7 * 2, seen.size());
    }

    @Test
    void incarnationsOfOneProcessAreDistinctAndInOrder() {
        int incarnation = StreamIds.newIncarnation();
        for (int i = 0; i < 1_000; i++) {
            final int next = StreamIds.newIncarnation();
            assertNotEquals(incarnation, next);
            assertTrue(StreamIds.isOlder(StreamIds.sessionId(incarnation, 0),
                    StreamIds.sessionId(next, 0)));
            incarnation = next;
        }
    }

    @Test
    void aLaterPublicationIsNewerAndOfTheSameIncarnation() {
        final int first = StreamIds.sessionId(12_345, 0);
        final int second = StreamIds.sessionId(12_345, 1);

        assertTrue(StreamIds.isOlder(first, second));
        assertFalse(StreamIds.isOlder(second, first));
        assertFalse(StreamIds.isOlder(first, first));
        assertEquals(12_345, StreamIds.incarnation(first));
        assertEquals(12_345, StreamIds.incarnation(second));
    }

    @Test
    void theOrderSurvivesAnOverflow() {
        final int last = StreamIds.sessionId(LAST_LIFE, 0);
        final int next = StreamIds.sessionId(0, 0);

        assertEquals(LAST_LIFE, StreamIds.incarnation(last));
        assertTrue(StreamIds.isOlder(last, next));
        assertFalse(StreamIds.isOlder(next, last));
    }

    @Test
    void anIncarnationOfAnotherDayDoesNotCountAsOlder() {
        final int day = 24 * 3_600 * 1_000 / 8;

        assertFalse(StreamIds.isOlder(StreamIds.sessionId(0, 0), StreamIds.sessionId(day, 0)));
        assertFalse(StreamIds.isOlder(StreamIds.sessionId(day, 0), StreamIds.sessionId(0, 0)));
    }
}
