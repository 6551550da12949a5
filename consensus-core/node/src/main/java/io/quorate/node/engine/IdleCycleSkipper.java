package io.quorate.node.engine;

/**
 * Skips most of a cycle while nothing happens, for a node that spins. After a cycle without work,
 * only a message or a deadline can bring new work. Requests of other threads wait for {@value #NS}
 * ns at most. A node that parks between its cycles parks for longer than that, and skips nothing.
 */
final class IdleCycleSkipper {
    private static final long NS = 20_000;

    private long untilNs;
    private boolean isBegun;

    /** Starts to skip cycles after an idle one, until {@code deadlineNs} at the latest. */
    void begin(final long nowNs, final long deadlineNs) {
        isBegun = true;
        untilNs = nowNs + Math.min(NS, deadlineNs - nowNs);
    }

    /** Stops skipping cycles, as there may be work. */
    void end() {
        isBegun = false;
    }

    /** Whether a cycle without messages can be skipped. */
    boolean lasts(final long nowNs) {
        return isBegun && nowNs - untilNs < 0;
    }
}
