package io.quorate.internal.detector;

import static io.quorate.internal.detector.WatchedPeer.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ElectionTimeoutTest extends FailureDetectorContract {
    private static final long MIN = 500 * MS;
    private static final long MAX = 1000 * MS;

    @Override
    FailureDetector detector(final long nowNs) {
        return new ElectionTimeout(MIN, MAX, new SplittableRandom(1), nowNs);
    }

    /** With a fixed seed all runs draw the same timeouts and can be compared. */
    @Override
    long worstCaseNs() {
        return MAX;
    }

    @Test
    void timeoutsAreDrawnAgainEachTimeFromTheWholeRange() {
        final FailureDetector detector = detector(0);
        long shortest = Long.MAX_VALUE;
        long longest = 0;
        for (int i = 0; i < 10_000; i++) {
            detector.onHeard(0);
            shortest = Math.min(shortest, detector.deadlineNs());
            longest = Math.max(longest, detector.deadlineNs());
        }
        assertTrue(shortest >= MIN && shortest < MIN + MS, "shortest " + shortest);
        assertTrue(longest < MAX && longest > MAX - MS, "longest " + longest);
    }

    @Test
    void equalLimitsGiveAFixedTimeout() {
        final FailureDetector detector =
                new ElectionTimeout(MIN, MIN, new SplittableRandom(1), 0);
        detector.onHeard(7);
        assertEquals(7 + MIN, detector.deadlineNs());
    }
}
