package io.quorate.internal.aeron.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class MonotonicEpochClockTest {
    private long wallMs = 1_700_000_000_000L;
    private long passedNs = Long.MAX_VALUE;              // it may wrap

    @Test
    void itStartsWithTheWallClockAndAdvancesWithTheMonotonicClock() {
        final MonotonicEpochClock clock = new MonotonicEpochClock(() -> wallMs, () -> passedNs);
        assertEquals(wallMs, clock.time());

        passedNs += TimeUnit.MILLISECONDS.toNanos(1500);
        assertEquals(wallMs + 1500, clock.time());
    }

    @Test
    void aChangeOfTheWallClockDoesNotAffectIt() {
        final MonotonicEpochClock clock = new MonotonicEpochClock(() -> wallMs, () -> passedNs);
        final long startMs = wallMs;

        wallMs += TimeUnit.DAYS.toMillis(1);
        assertEquals(startMs, clock.time());
        wallMs -= TimeUnit.DAYS.toMillis(2);
        assertEquals(startMs, clock.time());
    }

    /** After a suspension of 65 s a driver had timed out all of its clients. */
    @Test
    void itStopsWhileTheProcessIsSuspended() {
        final MonotonicEpochClock clock = new MonotonicEpochClock(() -> wallMs, () -> passedNs);
        final long beforeNs = clock.nanoTime();

        passedNs += TimeUnit.HOURS.toNanos(1);
        assertEquals(beforeNs, clock.nanoTime());
        assertEquals(wallMs, clock.time());
        pass(TimeUnit.SECONDS.toNanos(1), clock);
        assertTrue(clock.nanoTime() - beforeNs > 0, "it goes on");
    }

    @Test
    void afterASuspensionItCatchesUpWithinTheSameTime() {
        final MonotonicEpochClock clock = new MonotonicEpochClock(() -> wallMs, () -> passedNs);
        final long minuteNs = TimeUnit.MINUTES.toNanos(1);
        final long beforeNs = clock.nanoTime();

        passedNs += minuteNs;
        assertEquals(beforeNs, clock.nanoTime());
        pass(minuteNs / 2, clock);
        assertEquals(beforeNs + minuteNs, clock.nanoTime());
        pass(minuteNs / 2, clock);
        assertEquals(passedNs, clock.nanoTime());
        assertEquals(wallMs + TimeUnit.MINUTES.toMillis(2), clock.time());
    }

    /** Reads the clock all the time, as a driver does. */
    private void pass(final long ns, final MonotonicEpochClock clock) {
        for (long leftNs = ns; leftNs > 0; leftNs -= TimeUnit.SECONDS.toNanos(1)) {
            passedNs += Math.min(leftNs, TimeUnit.SECONDS.toNanos(1));
            clock.nanoTime();
        }
    }

    @Test
    void anEmbeddedDriverAndItsClientsShareOneClock() {
        assertInstanceOf(MonotonicEpochClock.class, DriverSettings
                .context("unused", 1, DriverSettings.commandQueue())
                .epochClock());
        try (DriverHandle driver = DriverHandle.invoked(DriverSettings.SILENCE_NS)) {
            final Aeron.Context client = driver.clientContext();
            assertInstanceOf(MonotonicEpochClock.class, client.epochClock());
            assertSame(client.epochClock(), client.nanoClock());
            assertSame(client.epochClock(), driver.clientContext().epochClock());
        }
    }

    @Test
    void aClientOfAnExternalDriverUsesTheWallClock() {
        try (DriverHandle embedded = DriverHandle.invoked(DriverSettings.SILENCE_NS);
                DriverHandle external = DriverHandle.external(embedded.directory())) {
            assertNull(external.clientContext().epochClock(), "Aeron's own choice");
        }
    }
}
