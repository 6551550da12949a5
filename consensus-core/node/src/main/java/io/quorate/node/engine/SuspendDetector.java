package io.quorate.node.engine;

import io.quorate.node.Clocks;
import io.quorate.raft.Reads;

/**
 * Reads the monotonic clock, and notices when the machine was suspended. The monotonic clock stops
 * then, so a leader would trust a lease that has expired. The wall clock goes on. If it gets ahead,
 * leases and the age of the state are given up. A paused virtual machine may stop both clocks,
 * which nothing inside it can notice; see {@code lease.trust-clock}.
 */
final class SuspendDetector {
    private static final long NS_PER_MS = 1_000_000;
    private static final long TOLERANCE_NS_MIN = 2 * NS_PER_MS;
    private static final int TOLERANCES_PER_SPAN = 50;

    private final Clocks clocks;
    private final Reads reads;
    private final ReadGate gate;
    private final long toleranceNs;
    private long aheadNs;                        // wall clock minus monotonic clock, at the lowest

    /**
     * Creates a detector that notices a suspension of a fiftieth of that span, and of 2 ms at
     * least.
     *
     * @param spanNs the shortest timeout that depends on the clock
     */
    SuspendDetector(final Clocks clocks, final Reads reads, final ReadGate gate,
            final long spanNs) {
        this.clocks = clocks;
        this.reads = reads;
        this.gate = gate;
        toleranceNs = Math.max(TOLERANCE_NS_MIN, spanNs / TOLERANCES_PER_SPAN);
        aheadNs = clocks.wall().time() * NS_PER_MS - clocks.monotonic().nanoTime();
    }

    /** Reads the monotonic clock, and checks whether the host was suspended. */
    long nanoTime() {
        final long nowNs = clocks.monotonic().nanoTime();
        checkForSuspend(nowNs);
        return nowNs;
    }

    /**
     * Checks whether the host was suspended, by comparing the wall clock with {@code nowNs}, a
     * fresh reading of the monotonic clock.
     */
    void checkForSuspend(final long nowNs) {
        final long nextNs = clocks.wall().time() * NS_PER_MS - nowNs;      // both may overflow
        if (nextNs - aheadNs > toleranceNs) {
            reads.distrustClock();
            gate.distrustClock(nowNs);
            aheadNs = nextNs;
        } else if (nextNs - aheadNs < 0) {
            aheadNs = nextNs;
        }
    }
}
