package io.quorate.benchmarks.load;

import java.util.Arrays;

/**
 * Estimates how much the shortest latency has risen over an interval. That shows a backlog of less
 * than one batch: a system that keeps up always has a recent command in its batch. Batches of
 * varying length make that latency fall as well as rise, so their scatter is taken off.
 */
final class ShortestLatencyTrend {
    /** At n: the shortest latency from command 2^n of the interval up to twice that number. */
    private final long[] partMinNs = new long[Long.SIZE];
    private long commands;
    private long lastNs;
    private long highestBatchEndNs;
    private long largestFallNs;

    void reset() {
        Arrays.fill(partMinNs, Long.MAX_VALUE);
        commands = 0;
        lastNs = 0;
        highestBatchEndNs = 0;
        largestFallNs = 0;
    }

    /** Records that many answers which came together, with the latencies at their two ends. */
    void onAnswers(final long count, final long oldestNs, final long newestNs) {
        if (oldestNs > lastNs) {                         // within a batch, latencies fall
            highestBatchEndNs = Math.max(highestBatchEndNs, lastNs);
        }
        largestFallNs = Math.max(largestFallNs, highestBatchEndNs - newestNs);
        lastNs = newestNs;
        commands += count;
        partMinNs[partOf(commands)] = Math.min(partMinNs[partOf(commands)], newestNs);
    }

    /** Returns the rise that neither the scatter nor the time between commands explains. */
    long riseNs(final long spacingNs) {
        final long late = Long.highestOneBit(commands / 4 * 3);
        final long early = late / 4;
        if (early == 0) {
            return 0;
        }
        final double riseNs = (double) shortestFromNs(late) - shortestFromNs(early) - spacingNs
                - 2 * largestFallNs;
        return Math.max(0, (long) (riseNs * commands / (late - early)));
    }

    private long shortestFromNs(final long command) {
        long shortestNs = Long.MAX_VALUE;
        for (int part = partOf(command); part < partMinNs.length; part++) {
            shortestNs = Math.min(shortestNs, partMinNs[part]);
        }
        return shortestNs;
    }

    private static int partOf(final long command) {
        return Long.SIZE - 1 - Long.numberOfLeadingZeros(command);
    }
}
