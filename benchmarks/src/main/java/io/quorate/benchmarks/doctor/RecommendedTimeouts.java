package io.quorate.benchmarks.doctor;

import java.util.concurrent.TimeUnit;

/**
 * Recommends the shortest heartbeat and election timeout for a host: a timeout of ten times the
 * longest pause that was seen under load, as half an hour has longer pauses than a minute, and ten
 * heartbeats within it. A shorter timeout deposes healthy leaders whose host merely paused.
 *
 * @param heartbeatMs  of a leader; 1 or more
 * @param timeoutMsMin the shortest election timeout; at least ten heartbeats
 * @param timeoutMsMax the longest: twice the shortest
 */
public record RecommendedTimeouts(long heartbeatMs, long timeoutMsMin, long timeoutMsMax) {
    private static final int STANDSTILLS = 10;
    private static final int HEARTBEATS = 10;

    /** Derives the recommendation from the host's longest pause, in nanoseconds. */
    public static RecommendedTimeouts of(final long standstillNs) {
        final long shortestNs = STANDSTILLS * standstillNs;
        final long heartbeatMs = Math.max(1,
                ceil(shortestNs, HEARTBEATS * TimeUnit.MILLISECONDS.toNanos(1)));
        final long timeoutMs = HEARTBEATS * heartbeatMs;
        return new RecommendedTimeouts(heartbeatMs, timeoutMs, 2 * timeoutMs);
    }

    private static long ceil(final long value, final long unit) {
        return (value + unit - 1) / unit;
    }

    @Override
    public String toString() {
        return "heartbeat=" + heartbeatMs + "ms election-timeout=" + timeoutMsMin + "ms.."
                + timeoutMsMax + "ms";
    }
}
