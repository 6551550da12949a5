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

    /** Compares this figure with {@code bound}, a lower limit if {@code isAtLeast}. */
    PerformanceTarget bar(final String what, final boolean isAtLeast, final double bound) {
        return PerformanceTarget.of(what, isAtLeast, bound, median, ForkEstimate.of(byFork()));
    }

    /**
     * Compares the ratio of this figure to {@code other} with {@code bound}. The forks of the two
     * peers ran alternately.
     */
    PerformanceTarget bar(final String what, final boolean isAtLeast, final double bound,
            final MedianOverForks other) {
        return PerformanceTarget.of(what, isAtLeast, bound, median / other.median,
                ForkEstimate.ofTurns(byFork(), other.byFork()));
    }
}
