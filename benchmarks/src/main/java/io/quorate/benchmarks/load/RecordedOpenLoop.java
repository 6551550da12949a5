package io.quorate.benchmarks.load;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/**
 * Runs an {@link OpenLoop} against a target, and records each command's latency from the moment at
 * which it was due.
 */
public final class RecordedOpenLoop extends TimedLoadLoop {
    private static final long BACKLOG_NS_MAX = TimeUnit.SECONDS.toNanos(10);

    private final OpenLoop loop = new OpenLoop(this::offer);
    private final NanoClock clock;
    private final int ratePerSecond;
    private final int outstanding;
    /** At n: the longest latency among the first 2^n commands of the interval. */
    private final long[] earlyMaxNs = new long[Long.SIZE];
    private final ShortestLatencyTrend trend = new ShortestLatencyTrend();
    private long startNs;
    private long completedAtStart;
    private long goal;
    private long next;                           // commands until the one that is waited for
    private long elapsedNs;

    /**
     * A loop with nothing outstanding.
     *
     * @param ratePerSecond commands due in a second, 1 to 10 million
     * @param outstanding   how many commands may be due and not completed; any beyond that are
     *                      offered late, and their lateness counts
     * @param payload       bytes of each command, {@value #PAYLOAD_MIN} or more
     * @throws IllegalArgumentException if the rate is out of range
     */
    public RecordedOpenLoop(final LoadTarget target, final int ratePerSecond, final int outstanding,
            final int payload) {
        this(target, ratePerSecond, outstanding, payload, System::nanoTime);
    }

    RecordedOpenLoop(final LoadTarget target, final int ratePerSecond, final int outstanding,
            final int payload, final NanoClock clock) {
        super(target, payload);
        this.clock = clock;
        if (ratePerSecond < 1 || ratePerSecond > 10_000_000) {
            throw new IllegalArgumentException(
                    "rate must be 1 to 10000000 commands per second, not " + ratePerSecond);
        }
        this.ratePerSecond = ratePerSecond;
        this.outstanding = outstanding;
    }

    /** Restarts the schedule now and discards the latencies; nothing may be outstanding. */
    @Override
    public void beginInterval() {
        super.beginInterval();
        startNs = clock.nanoTime();
        completedAtStart = completed;
        trend.reset();
        goal = completed;
        loop.start(startNs, ratePerSecond);
    }

    /** Ends the interval, after completing all commands that were due in it. */
    @Override
    public void endInterval() {
        drain();
        super.endInterval();
    }

    /** Any surplus counts towards the next call, because answers come in batches. */
    @Override
    public void complete(final long commands) {
        goal += commands;
        long progressNs = clock.nanoTime();
        while (completed < goal) {
            schedule(clock.nanoTime());
            progressNs = turn(progressNs);
        }
    }

    /**
     * Stops issuing new commands, and waits until all commands due so far are completed and
     * recorded. That takes a while if the cluster has fallen behind. After ten seconds the rest of
     * the backlog is given up, since the rate is missed anyway and it could take hours.
     */
    @Override
    public void drain() {
        final long endNs = clock.nanoTime();
        final long riseNs = trend.riseNs(TimeUnit.SECONDS.toNanos(1) / ratePerSecond);
        long progressNs = endNs;
        schedule(endNs);
        while (completed < loop.issued()) {
            progressNs = turn(progressNs);
            if (progressNs - endNs < BACKLOG_NS_MAX) {
                schedule(endNs);
            }
        }
        final long drainNs = clock.nanoTime() - endNs;
        elapsedNs = endNs - startNs + Math.max(backlogNs(drainNs), Math.min(riseNs, drainNs));
        loop.stop();
    }

    /**
     * Returns the part of the drain that a growing queue explains, or all of it if that is most. A
     * system that answers in batches drains slowly too, but its early commands waited as long.
     */
    private long backlogNs(final long drainNs) {
        final long beyondShortestNs = drainNs - latencyNs.getMinValue();
        final long all = completed - completedAtStart;
        final long early = Long.highestOneBit(all / 2);
        if (early == 0 || drainNs >= BACKLOG_NS_MAX) {
            return beyondShortestNs;
        }
        final double growthNs = (double) drainNs - earlyMaxNs[Long.numberOfTrailingZeros(early)];
        final long grownNs = (long) (growthNs * all / (all - early));
        return grownNs > beyondShortestNs / 2 ? beyondShortestNs : grownNs;
    }

    /** Issues the commands that are due by {@code untilNs}, as far as there is room. */
    private void schedule(final long untilNs) {
        loop.issue(untilNs, completed + outstanding);
    }

    /**
     * Runs until the next command is due; {@link #completeNext} then waits for that one.
     */
    public void awaitNext() {
        final long before = loop.issued();
        long progressNs = clock.nanoTime();
        schedule(progressNs);
        while (loop.issued() == before) {
            progressNs = turn(progressNs);
            schedule(clock.nanoTime());
        }
        next = loop.issued();
    }

    /** Runs until the command that {@link #awaitNext} waited for is completed. */
    public void completeNext() {
        long progressNs = clock.nanoTime();
        while (completed < next) {
            progressNs = turn(progressNs);
            schedule(clock.nanoTime());
        }
    }

    /**
     * Returns the commands per second from the start of the interval to the end of {@link #drain}.
     * Only the part of the drain that shows a backlog counts.
     */
    public double achievedPerSecond() {
        return (completed - completedAtStart) * (double) TimeUnit.SECONDS.toNanos(1) / elapsedNs;
    }

    private long turn(final long progressNs) {
        loop.offer();
        target.turn();
        final long total = target.completed();
        final long nowNs = clock.nanoTime();
        if (total == completed && completed < loop.issued() && nowNs - progressNs > STALLED_NS) {
            throw stalled(loop.issued() - completed);
        }
        final boolean isIdle = completed == loop.issued();
        final long progress = total > completed || isIdle ? nowNs : progressNs;
        if (total > completed) {
            trend.onAnswers(total - completed, nowNs - loop.dueNs(completed),
                    nowNs - loop.dueNs(total - 1));
        }
        while (completed < total) {
            latencyNs.recordValue(Math.min(nowNs - loop.dueNs(completed),
                    latencyNs.getHighestTrackableValue()));
            final long count = ++completed - completedAtStart;
            if (Long.bitCount(count) == 1) {
                earlyMaxNs[Long.numberOfTrailingZeros(count)] = latencyNs.getMaxValue();
            }
        }
        return progress;
    }

    @Override
    public long offered() {
        return loop.offered();
    }

    /**
     * Estimates how much the shortest latency has risen over an interval. That shows a backlog of
     * less than one batch: a system that keeps up always has a recent command in its batch. Batches
     * of varying length make that latency fall as well as rise, so their scatter is taken off.
     */
    static final class ShortestLatencyTrend {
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
}
