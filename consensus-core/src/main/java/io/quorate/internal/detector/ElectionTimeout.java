package io.quorate.internal.detector;

import java.util.SplittableRandom;

/**
 * Raft's own detector: suspects a leader that has been silent for a random time (§5.2). The time is
 * drawn again with each message, so that members rarely start elections simultaneously.
 */
public final class ElectionTimeout extends DetectorBase {
    private final long minNs;
    private final long maxNs;
    private final SplittableRandom random;
    private long deadlineNs;

    /**
     * Draws from {@code [minNs, maxNs)}, or always uses {@code minNs} if both are equal.
     *
     * @param nowNs when the first timeout starts
     */
    public ElectionTimeout(final long minNs, final long maxNs, final SplittableRandom random,
            final long nowNs) {
        this.minNs = minNs;
        this.maxNs = maxNs;
        this.random = random;
        reset(nowNs);
    }

    @Override
    void reset(final long nowNs) {
        deadlineNs = nowNs + (minNs == maxNs ? minNs : random.nextLong(minNs, maxNs));
    }

    @Override
    void messageReceived(final long nowNs) {
        reset(nowNs);
    }

    @Override
    public long deadlineNs() {
        return deadlineNs;
    }
}
