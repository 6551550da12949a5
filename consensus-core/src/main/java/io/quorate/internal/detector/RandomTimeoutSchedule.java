package io.quorate.internal.detector;

import java.util.SplittableRandom;

/**
 * Raft's schedule of elections (§5.2): each gets a random time from the range of election timeouts.
 * After suspicion, a member waits for a random part of {@code spread}, or not at all if the
 * detector already suspects at random times.
 */
final class RandomTimeoutSchedule implements ElectionSchedule {
    private final long minNs;
    private final long maxNs;
    private final long spreadNs;
    private final SplittableRandom random;

    RandomTimeoutSchedule(final long minNs, final long maxNs, final long spreadNs,
            final SplittableRandom random) {
        this.minNs = minNs;
        this.maxNs = maxNs;
        this.spreadNs = spreadNs;
        this.random = random;
    }

    @Override
    public long standDelayNs() {
        return spreadNs == 0 ? 0 : random.nextLong(spreadNs);
    }

    @Override
    public long roundNs() {
        return minNs == maxNs ? minNs : random.nextLong(minNs, maxNs);
    }

    @Override
    public void stood() {
    }

    @Override
    public void established() {
    }
}
