package io.quorate.benchmarks.load;

import org.agrona.DirectBuffer;

/**
 * Completes each command at once, but stalls a single time. Tests that a latency measurement sees
 * the stall.
 */
public final class StallingTarget implements LoadTarget {
    private final long stallAt;
    private final long stallNs;
    private long taken;
    private boolean hasStalled;

    /** Stalls for {@code stallNs} when {@code stallAt} commands were accepted. */
    public StallingTarget(final long stallAt, final long stallNs) {
        this.stallAt = stallAt;
        this.stallNs = stallNs;
    }

    @Override
    public boolean offer(final DirectBuffer command, final int offset, final int length) {
        taken++;
        return true;
    }

    @Override
    public void turn() {
        if (taken >= stallAt && !hasStalled) {
            hasStalled = true;
            final long endNs = System.nanoTime() + stallNs;
            while (System.nanoTime() - endNs < 0) {
                Thread.onSpinWait();
            }
        }
    }

    @Override
    public long completed() {
        return taken;
    }
}
