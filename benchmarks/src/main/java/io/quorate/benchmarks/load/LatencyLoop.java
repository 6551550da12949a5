package io.quorate.benchmarks.load;

import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Runs an {@link OpenLoop} against a target, and records each command's latency from the moment at
 * which it was due. Not thread-safe; allocates nothing within an interval.
 */
public final class LatencyLoop {
    private static final int STALLED_SECONDS = 60;
    private static final long STALLED_NS = TimeUnit.SECONDS.toNanos(STALLED_SECONDS);

    private final LoadTarget target;
    private final OpenLoop loop = new OpenLoop(this::offer);
    private final int ratePerSecond;
    private final UnsafeBuffer command;
    private final int outstanding;
    private final Histogram latencyNs = new Histogram(TimeUnit.MINUTES.toNanos(1), 3);
    private long startNs;
    private long completedAtStart;
    private long completed;
    private long next;                           // commands until the one that is waited for
    private long elapsedNs;

    /**
     * A loop with nothing outstanding.
     *
     * @param ratePerSecond commands due in a second, 1 to 10 million
     * @param outstanding   how many commands may be due and not completed; any beyond that are
     *                      offered late, and their lateness counts
     * @param payload       bytes of each command, {@value ClosedLoop#PAYLOAD_MIN} or more
     * @throws IllegalArgumentException if the rate is out of range
     */
    public LatencyLoop(final LoadTarget target, final int ratePerSecond, final int outstanding,
            final int payload) {
        if (ratePerSecond < 1 || ratePerSecond > 10_000_000) {
            throw new IllegalArgumentException(
                    "rate must be 1 to 10000000 commands per second, not " + ratePerSecond);
        }
        this.target = target;
        this.ratePerSecond = ratePerSecond;
        this.command = new UnsafeBuffer(ByteBuffer.allocateDirect(payload));
        this.outstanding = outstanding;
        command.setMemory(0, payload, (byte) 'q');
    }

    /** Restarts the schedule now and discards the latencies; nothing may be outstanding. */
    public void beginInterval() {
        latencyNs.reset();
        latencyNs.setStartTimeStamp(System.currentTimeMillis());
        startNs = System.nanoTime();
        completedAtStart = completed;
        loop.start(startNs, ratePerSecond);
    }

    /** Sets the time at which the recorded interval ended. */
    public void endInterval() {
        latencyNs.setEndTimeStamp(System.currentTimeMillis());
    }

    /**
     * Runs until that many more commands are completed.
     *
     * @throws IllegalStateException if nothing completes for a minute
     */
    public void complete(final long commands) {
        final long end = completed + commands;
        long progressNs = System.nanoTime();
        while (completed < end) {
            schedule(System.nanoTime());
            progressNs = turn(progressNs);
        }
    }

    /**
     * Ends the schedule now, and completes and records every command that was due until now. If the
     * cluster was too slow for the rate, that takes a while.
     */
    public void drain() {
        final long endNs = System.nanoTime();
        long progressNs = endNs;
        schedule(endNs);
        while (completed < loop.issued()) {
            progressNs = turn(progressNs);
            schedule(endNs);
        }
        elapsedNs = System.nanoTime() - startNs;
    }

    /** Issues the commands that are due by {@code untilNs}, as far as there is room. */
    private void schedule(final long untilNs) {
        loop.issue(untilNs, completed + outstanding);
    }

    private boolean offer(final long number) {
        command.putLong(0, number);
        return target.offer(command, 0, command.capacity());
    }

    /**
     * Runs until the next command is due; {@link #completeNext} then waits for that one.
     */
    public void awaitNext() {
        final long before = loop.issued();
        long progressNs = System.nanoTime();
        schedule(progressNs);
        while (loop.issued() == before) {
            progressNs = turn(progressNs);
            schedule(System.nanoTime());
        }
        next = loop.issued();
    }

    /** Runs until the command that {@link #awaitNext} waited for is completed. */
    public void completeNext() {
        long progressNs = System.nanoTime();
        while (completed < next) {
            progressNs = turn(progressNs);
            schedule(System.nanoTime());
        }
    }

    /**
     * Returns the commands per second from the start of the interval to the end of {@link #drain}.
     */
    public double achievedPerSecond() {
        return (completed - completedAtStart) * (double) TimeUnit.SECONDS.toNanos(1) / elapsedNs;
    }

    private long turn(final long progressNs) {
        loop.offer();
        target.turn();
        final long total = target.completed();
        final long nowNs = System.nanoTime();
        if (total == completed && completed < loop.issued() && nowNs - progressNs > STALLED_NS) {
            throw new IllegalStateException("no command has completed for "
                    + STALLED_SECONDS + " s, "
                    + (loop.issued() - completed) + " are due: " + target);
        }
        final boolean isIdle = completed == loop.issued();
        final long progress = total > completed || isIdle ? nowNs : progressNs;
        while (completed < total) {
            latencyNs.recordValue(Math.min(nowNs - loop.dueNs(completed),
                    latencyNs.getHighestTrackableValue()));
            completed++;
        }
        return progress;
    }

    /** How many commands the target has accepted. */
    public long offered() {
        return loop.offered();
    }

    /** The latencies since the last {@link #beginInterval}, in nanoseconds. */
    public Histogram latencyNs() {
        return latencyNs;
    }
}
