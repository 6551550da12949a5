package io.quorate.peers;

import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Lasts until the JIT compilers of this JVM and of a peer's processes have come to rest: together
 * they have needed less than {@value #REST_MS} ms in each of the last {@value #REST_SECONDS}
 * seconds. A single quiet second is often followed by another burst. Where few cores are shared
 * with them, what is measured earlier is the compilers; a peer of much code has more to compile
 * than one of little.
 */
final class JitWarmUpMonitor {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long MAX_NS = 30 * SECOND_NS;
    private static final long REST_MS = 50;
    private static final int REST_SECONDS = 3;

    private final LongSupplier clockNs;
    private final LongSupplier compiledMs;
    private final long leastNs;
    private final long startNs;
    private long secondNs;                   // when the second that is looked at began
    private long secondMs;                   // what had been compiled by then
    private int rested;                      // such seconds in a row

    /** Begins now, and lasts so long at least, and 30 seconds at most or as long as that. */
    JitWarmUpMonitor(final Peer peer, final long leastNs) {
        this(leastNs, System::nanoTime,
                () -> ManagementFactory.getCompilationMXBean().getTotalCompilationTime()
                        + TimeUnit.NANOSECONDS.toMillis(peer.outsideCompilerNs()));
    }

    JitWarmUpMonitor(final long leastNs, final LongSupplier clockNs,
            final LongSupplier compiledMs) {
        this.clockNs = clockNs;
        this.compiledMs = compiledMs;
        this.leastNs = leastNs;
        startNs = clockNs.getAsLong();
        secondNs = startNs;
        secondMs = compiledMs.getAsLong();
    }

    /**
     * Runs a measurement, and repeats it while the compilers have worked during it, for 30 seconds
     * at most. Returns the last result.
     */
    <T> T atRest(final Supplier<T> measurement) {
        final long firstNs = clockNs.getAsLong();
        while (true) {
            final long beforeNs = clockNs.getAsLong();
            final long beforeMs = compiledMs.getAsLong();
            final T result = measurement.get();
            final long nowNs = clockNs.getAsLong();
            final double seconds = (double) (nowNs - beforeNs) / SECOND_NS;
            if (compiledMs.getAsLong() - beforeMs < REST_MS * seconds
                    || nowNs - firstNs >= MAX_NS) {
                return result;
            }
        }
    }

    /** Whether the warm-up has lasted long enough. Call it repeatedly. */
    boolean isOver() {
        final long nowNs = clockNs.getAsLong();
        if (nowNs - secondNs >= SECOND_NS) {
            final long nowMs = compiledMs.getAsLong();
            rested = nowMs - secondMs < REST_MS ? rested + 1 : 0;
            secondNs = nowNs;
            secondMs = nowMs;
        }
        final long lastedNs = nowNs - startNs;
        return lastedNs >= leastNs && (rested >= REST_SECONDS || lastedNs >= MAX_NS);
    }
}
