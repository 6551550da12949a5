package io.quorate.benchmarks.load;

import org.agrona.DirectBuffer;

/**
 * Accepts commands from a {@link ClosedLoop} or a {@link RecordedOpenLoop}, and completes them in
 * the same order. One thread calls everything.
 */
public interface LoadTarget extends AutoCloseable {
    /**
     * Accepts a command.
     *
     * @return false if there is no room now: call {@link #turn} and offer again
     */
    boolean offer(DirectBuffer command, int offset, int length);

    /** Runs one duty cycle of the target, or idles briefly if the target has its own threads. */
    void turn();

    /** How many commands were completed since the target was created. */
    long completed();

    /** How many commands were resent after an attempt with an unknown outcome. */
    default long repeated() {
        return 0;
    }

    @Override
    default void close() {
        // most targets hold nothing
    }
}
