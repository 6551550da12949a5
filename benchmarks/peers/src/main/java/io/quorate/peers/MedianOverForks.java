package io.quorate.peers;

import io.quorate.results.ForkEstimate;
import io.quorate.results.PerformanceTarget;
import java.util.List;

/**
 * A figure of a peer.
 *
 * @param median over all forks
 * @param forks  that of each fork, in their order
 */
record MedianOverForks(double median, List<Double> forks) {
    private double[] byFork() {
        return forks.stream().mapToDouble(Double::doubleValue).toArray();
    }

    /** Creates a target for this figure; {@code bound} is its minimum or its maximum. */
    PerformanceTarget bar(final String what, final boolean isAtLeast, final double bound) {
        return PerformanceTarget.of(what, isAtLeast, bound, median, ForkEstimate.of(byFork()));
    }

    /**
     * Creates a performance target for this figure divided by {@code other}. The forks of the two
     * peers must have run alternately.
     */
    PerformanceTarget bar(final String what, final boolean isAtLeast, final double bound,
            final MedianOverForks other) {
        return PerformanceTarget.of(what, isAtLeast, bound, median / other.median,
                ForkEstimate.ofTurns(byFork(), other.byFork()));
    }
}
