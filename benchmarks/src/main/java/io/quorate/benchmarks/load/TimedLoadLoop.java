package io.quorate.benchmarks.load;

import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Offers numbered commands to a target and records their latencies. Not thread-safe; allocates
 * nothing within an interval.
 */
public abstract class TimedLoadLoop {
    /** The shortest command, in bytes: each begins with its number. */
    public static final int PAYLOAD_MIN = Long.BYTES;

    static final long STALLED_NS = TimeUnit.MINUTES.toNanos(1);

    final LoadTarget target;
    final Histogram latencyNs = new Histogram(STALLED_NS, 3);
    long completed;

    private final UnsafeBuffer command;

    TimedLoadLoop(final LoadTarget target, final int payload) {
        if (payload < PAYLOAD_MIN) {
            throw new IllegalArgumentException("payload must be " + PAYLOAD_MIN + " or more, not "
                    + payload + ", because each command begins with its number");
        }
        this.target = target;
        command = new UnsafeBuffer(ByteBuffer.allocateDirect(payload));
        command.setMemory(0, payload, (byte) 'q');
    }

    /**
     * Runs until that many more commands are completed.
     *
     * @throws IllegalStateException if nothing completes for a minute
     */
    public abstract void complete(long commands);

    /** Completes the outstanding commands and offers no more. */
    public abstract void drain();

    /** How many commands the target has accepted. */
    public abstract long offered();

    final boolean offer(final long number) {
        command.putLong(0, number);
        return target.offer(command, 0, command.capacity());
    }

    final IllegalStateException stalled(final long outstanding) {
        return new IllegalStateException("no command has completed for 60 s, " + outstanding
                + " are outstanding: " + target);
    }

    /** Brings a drained loop to its steady load. Call it right before {@link #beginInterval}. */
    public void rampUp(final int commandsPerCall) {
    }

    /** How many commands are completed. */
    public final long completed() {
        return completed;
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

    /** The latencies since the last {@link #beginInterval}, in nanoseconds. */
    public final Histogram latencyNs() {
        return latencyNs;
    }
}
