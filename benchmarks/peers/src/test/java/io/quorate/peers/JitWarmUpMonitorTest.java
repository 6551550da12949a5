package io.quorate.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JitWarmUpMonitorTest {
    private long nowMs;

    /** The compiler needs so much of each second until it rests, and nothing after. */
    @ParameterizedTest
    @CsvSource({
        // at least, busy until, busy ms/s, over at
        "3500,     0,    0,    3500",
        " 300,     0,    0,    3000",
        "1500,  4000,  800,    7000",
        "1500,  4000,   40,    3000",
        "1500, 60000,  800,   30000",
        "40000, 60000, 800,   40000",
    })
    void itLastsItsTimeAtLeastAndUntilThreeSecondsHadLittleToCompile(final long leastMs,
            final long busyUntilMs, final long busyMsASecond, final long overAtMs) {
        final JitWarmUpMonitor warmUp = new JitWarmUpMonitor(TimeUnit.MILLISECONDS.toNanos(leastMs),
                () -> TimeUnit.MILLISECONDS.toNanos(nowMs),
                () -> Math.min(nowMs, busyUntilMs) * busyMsASecond / 1000);
        while (!warmUp.isOver()) {
            nowMs += 10;
        }
        assertEquals(overAtMs, nowMs);
    }

    @ParameterizedTest
    @CsvSource({"0, 1000", "2500, 4000", "60000, 30000"})
    void aMeasurementIsRepeatedWhileTheCompilerWorksDuringIt(final long busyUntilMs,
            final long keptAtMs) {
        final JitWarmUpMonitor warmUp = new JitWarmUpMonitor(0,
                () -> TimeUnit.MILLISECONDS.toNanos(nowMs),
                () -> Math.min(nowMs, busyUntilMs) / 2);

        final long endMs = warmUp.atRest(() -> nowMs += 1000);

        assertEquals(keptAtMs, endMs);
    }
}
