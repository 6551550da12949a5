package io.quorate.peers;

import io.quorate.peers.adapter.PeerCluster;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Lasts until the JIT compilers of this JVM and of a peer's processes have come to rest: together
 * they have needed less than {@value #REST_MS} ms in each of the last {@value #REST_SECONDS}
 * seconds. A single quiet second is often followed by another burst. Where few cores are shared
 * with them, what is measured earlier is the compilers; a peer of much code has more to compile
 * than one of little.
 */
final class JitWarmUpMonitor {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long MAX_NS = 120 * SECOND_NS;
    private static final long REST_MS = 50;
    private static final int REST_SECONDS = 3;

    private final LongSupplier clockNs;
    private final LongSupplier compiledMs;
    private final long startNs;
    private long secondNs;                   // when the second that is looked at began
    private long secondMs;                   // what had been compiled by then
    private int rested;                      // such seconds in a row

    /** Begins now, and lasts two minutes at most. */
    JitWarmUpMonitor(final PeerCluster peer) {
        this(System::nanoTime,
                () -> TimeUnit.NANOSECONDS.toMillis(ResourceUsage.compilerNsOf(peer)));
    }

    JitWarmUpMonitor(final LongSupplier clockNs, final LongSupplier compiledMs) {
        this.clockNs = clockNs;
        this.compiledMs = compiledMs;
        startNs = clockNs.getAsLong();
        secondNs = startNs;
        secondMs = compiledMs.getAsLong();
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
        return rested >= REST_SECONDS || nowNs - startNs >= MAX_NS;
    }
}
