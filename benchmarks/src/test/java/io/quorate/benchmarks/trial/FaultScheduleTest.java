package io.quorate.benchmarks.trial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.rig.Rigs;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FaultScheduleTest {
    private static final long MS = 1_000_000;
    private static final long HEARTBEAT = 70 * MS;
    private static final long ROUND_TRIP = 40 * MS;
    private static final long CHECKS = 300 * MS + ROUND_TRIP;
    private static final int DRAWS = 20_000;

    @ParameterizedTest
    @ValueSource(strings = {"election-timeout", "phi"})
    void withoutChecksAFaultStrikesAnywhereWithinOneHeartbeat(final String detector) {
        final long[] waitsNs = waitsNs(schedule(detector));

        assertEven(waitsNs, HEARTBEAT);
        assertTrue(LongStream.of(waitsNs).allMatch(ns -> ns < HEARTBEAT));
    }

    @ParameterizedTest
    @ValueSource(strings = {"leader-check", "rtt", "any(election-timeout+leader-check)"})
    void withChecksAFaultStrikesAnywhereBetweenTwoChecksAndTwoHeartbeats(final String detector) {
        final long[] waitsNs = waitsNs(schedule(detector));

        assertEven(waitsNs, CHECKS);
        assertEven(waitsNs, HEARTBEAT);
    }

    @Test
    void noFaultStrikesBeforeTheDetectorRttHasSettled() {
        assertTrue(LongStream.of(waitsNs(schedule("rtt"))).allMatch(ns -> ns >= 16 * CHECKS));
    }

    @Test
    void underALoadAFaultStrikesAnywhereBetweenTwoRequestsToo() {
        final long[] waitsNs = waitsNs(schedule("leader-check").and(1000 * MS));

        assertEven(waitsNs, 1000 * MS);
        assertEven(waitsNs, CHECKS);
    }

    private static FaultSchedule schedule(final String detector) {
        return FaultSchedule.of(HEARTBEAT,
                Rigs.config("detector", detector, "check.interval", "300ms").timing().detection()
                        .detector(), ROUND_TRIP);
    }

    private static long[] waitsNs(final FaultSchedule schedule) {
        final SplittableRandom random = new SplittableRandom(1);
        return LongStream.generate(() -> schedule.drawWaitNs(random)).limit(DRAWS).toArray();
    }

    /** Each tenth of the period has a tenth of the faults. */
    private static void assertEven(final long[] waitsNs, final long periodNs) {
        final int[] tenths = new int[10];
        for (final long ns : waitsNs) {
            tenths[(int) (ns % periodNs * 10 / periodNs)]++;
        }
        for (final int faults : tenths) {
            assertEquals(0.1, faults / (double) DRAWS, 0.01, Arrays.toString(tenths));
        }
    }
}
