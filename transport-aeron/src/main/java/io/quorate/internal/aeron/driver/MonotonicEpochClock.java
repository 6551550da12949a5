package io.quorate.internal.aeron.driver;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * The clock by which an embedded driver and its clients time each other out. It starts with the
 * wall clock and advances with the monotonic clock, so that a change of the host's time makes
 * nobody time out.
 *
 * <p>It stops while this process is suspended. The driver reads it all the time, so a long gap
 * between two readings means that nothing ran here. Afterwards it runs at twice the speed until it
 * has caught up, as other processes compare the driver's heartbeat with their own clocks.
 */
final class MonotonicEpochClock implements EpochClock, NanoClock {
    private static final long STANDSTILL_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long READING_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** How far the clock was behind at some moment; the lag shrinks from then on. */
    private static final class Lag {
        private final long lagNs;
        private final long atNs;

        Lag(final long lagNs, final long atNs) {
            this.lagNs = lagNs;
            this.atNs = atNs;
        }

        long leftNs(final long nowNs) {
            return Math.max(0, lagNs - (nowNs - atNs));
        }
    }

    private final NanoClock passing;
    private final long startMs;
    private final long startNs;
    private volatile Lag lag;
    private volatile long readNs;                        // less than READING_NS out of date

    MonotonicEpochClock() {
        this(SystemEpochClock.INSTANCE, SystemNanoClock.INSTANCE);
    }

    MonotonicEpochClock(final EpochClock wall, final NanoClock passing) {
        this.passing = passing;
        startMs = wall.time();
        startNs = passing.nanoTime();
        readNs = startNs;
        lag = new Lag(0, startNs);
    }

    @Override
    public long time() {
        return startMs + TimeUnit.NANOSECONDS.toMillis(nanoTime() - startNs);
    }

    @Override
    public long nanoTime() {
        while (true) {
            final Lag known = lag;
            final long nowNs = passing.nanoTime();
            if (nowNs - readNs > READING_NS) {
                onRead(nowNs);
            }
            if (known == lag) {                          // else it was suspended right here
                return nowNs - known.leftNs(nowNs);
            }
        }
    }

    private synchronized void onRead(final long nowNs) {
        final long silenceNs = nowNs - readNs;
        if (silenceNs > STANDSTILL_NS) {
            lag = new Lag(lag.leftNs(readNs) + silenceNs, nowNs);
        }
        if (silenceNs > 0) {
            readNs = nowNs;                              // after the lag: see nanoTime
        }
    }
}
