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
        // busy until, busy ms/s, over at
        "    0,    0,    3000",
        " 4000,  800,    7000",
        " 4000,   40,    3000",
        "150000, 800,   120000",
    })
    void itLastsUntilThreeSecondsHadLittleToCompile(final long busyUntilMs,
            final long busyMsASecond, final long overAtMs) {
        final JitWarmUpMonitor warmUp = new JitWarmUpMonitor(
                () -> TimeUnit.MILLISECONDS.toNanos(nowMs),
                () -> Math.min(nowMs, busyUntilMs) * busyMsASecond / 1000);
        while (!warmUp.isOver()) {
            nowMs += 10;
        }
        assertEquals(overAtMs, nowMs);
    }
}
