package io.quorate.benchmarks.cluster;

import io.quorate.node.NodeCounter;

/** The members of one Raft group, observed from outside. Their ids start at 1, voters first. */
public interface RaftGroupView {
    /** The current time, in nanoseconds from any origin. */
    default long nowNs() {
        return System.nanoTime();
    }

    /** Whether a member runs and is not paused. */
    boolean runs(int member);

    /** The last published value of a counter. */
    long counter(int member, NodeCounter counter);

    /** Whether the counters tell when a member's detector suspected its leader. */
    default boolean showsSuspicion() {
        return true;
    }

    /** By how much a member's monotonic clock is ahead of {@link #nowNs}. */
    default long aheadNs(final int member) {
        return 0;
    }
}
