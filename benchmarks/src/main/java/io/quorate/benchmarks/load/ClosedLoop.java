package io.quorate.benchmarks.load;

import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Keeps a window of commands outstanding: when one completes, the next is offered.
 *
 * <p>The clock is read once per cycle, and stamps every command that was offered or completed in
 * it; so each command's latency is recorded, at the price of one reading for a whole batch. A
 * command is stamped before it is offered and after it was seen to complete: what is recorded is
 * never shorter than what happened. Not thread-safe; allocates nothing once made.
 */
public final class ClosedLoop {
    /** The shortest command, in bytes: each begins with its number. */
    public static final int PAYLOAD_MIN = Long.BYTES;

    private static final int STALLED_SECONDS = 60;
    private static final long STALLED_NS = TimeUnit.SECONDS.toNanos(STALLED_SECONDS);

    private final LoadTarget target;
    private final int window;
    private final UnsafeBuffer command;
    private final long[] offeredAtNs;
    private final Histogram latencyNs = new Histogram(TimeUnit.MINUTES.toNanos(1), 3);
    private long offered;
    private long completed;
    private long goal;
    private long nowNs;
    private long progressNs;

    /**
     * A loop with nothing outstanding.
     *
     * @param window  how many commands are outstanding at most, 1 or more
     * @param payload bytes of each command, {@value #PAYLOAD_MIN} or more
     */
    public ClosedLoop(final LoadTarget target, final int window, final int payload) {
        this.target = target;
        this.window = window;
        this.command = new UnsafeBuffer(ByteBuffer.allocateDirect(payload));
        this.offeredAtNs = new long[BitUtil.findNextPositivePowerOfTwo(window)];
        command.setMemory(0, payload, (byte) 'q');
    }

    /**
     * Runs until that many more commands are completed, and leaves the window full. Commands that
     * the last cycle completes beyond the goal count for the next call.
     *
     * @throws IllegalStateException if nothing completes for a minute
     */
    public void complete(final long commands) {
        goal += commands;
        begin();
        while (completed < goal) {
            fill();
            target.turn();
            recordCompleted();
        }
    }

    /** Completes the outstanding commands and offers no more. */
    public void drain() {
        begin();
        while (completed < offered) {
            target.turn();
            recordCompleted();
        }
        goal = completed;
    }

    private void begin() {
        nowNs = System.nanoTime();
        progressNs = nowNs;
    }

    private void fill() {
        while (offered - completed < window) {
            command.putLong(0, offered);
            if (!target.offer(command, 0, command.capacity())) {
                return;
            }
            offeredAtNs[slot(offered)] = nowNs;
            offered++;
        }
    }

    private void recordCompleted() {
        final long total = target.completed();
        nowNs = System.nanoTime();
        if (total > completed) {
            record(total);
            progressNs = nowNs;
        } else if (nowNs - progressNs > STALLED_NS) {
            throw new IllegalStateException("no command has completed for "
                    + STALLED_SECONDS + " s, "
                    + (offered - completed) + " are outstanding: " + target);
        }
    }

    /**
     * Records latencies until {@code total} commands are completed. Commands of one cycle share
     * both timestamps, and are recorded together.
     */
    private void record(final long total) {
        while (completed < total) {
            final long stampNs = offeredAtNs[slot(completed)];
            final long first = completed;
            do {
                completed++;
            } while (completed < total && offeredAtNs[slot(completed)] == stampNs);
            latencyNs.recordValueWithCount(
                    Math.min(nowNs - stampNs, latencyNs.getHighestTrackableValue()),
                    completed - first);
        }
    }

    private int slot(final long number) {
        return (int) number & offeredAtNs.length - 1;
    }

    /** How many commands the target has accepted. */
    public long offered() {
        return offered;
    }

    /** The latencies since the last {@link #beginInterval}, in nanoseconds. */
    public Histogram latencyNs() {
        return latencyNs;
    }

    /** Discards the latencies recorded so far. */
    public void beginInterval() {
        latencyNs.reset();
        latencyNs.setStartTimeStamp(System.currentTimeMillis());
    }

    /** Sets the time at which the recorded interval ended. */
    public void endInterval() {
        latencyNs.setEndTimeStamp(System.currentTimeMillis());
    }
}
