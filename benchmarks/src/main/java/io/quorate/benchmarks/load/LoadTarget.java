package io.quorate.benchmarks.load;

import org.agrona.DirectBuffer;

/**
 * Accepts commands from a {@link ClosedLoop} or a {@link LatencyLoop}, and completes them in the
 * same order. One thread calls everything.
 */
public interface LoadTarget {
    /**
     * Accepts a command.
     *
     * @return false if there is no room now: call {@link #turn} and offer again
     */
    boolean offer(DirectBuffer command, int offset, int length);

    /** Does a unit of work or, if it has threads of its own, idles for a moment. */
    void turn();

    /** How many commands were completed since the target was created. */
    long completed();
}
