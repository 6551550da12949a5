package io.quorate.peers;

import io.quorate.results.ForkEstimate;
import io.quorate.results.Interval;
import java.util.List;

/**
 * One figure of a peer, as each of its forks measured it.
 *
 * @param forks the figure of each fork, in the order of the rounds
 */
record ForkFigures(List<Double> forks) {
    private double[] byFork() {
        return forks.stream().mapToDouble(Double::doubleValue).toArray();
    }

    /** Returns the geometric mean of the forks, with its 95 % interval. */
    Interval interval() {
        return ForkEstimate.of(byFork()).interval();
    }

    /** Returns the geometric mean of the forks. */
    double mean() {
        return interval().estimate();
    }

    /** Estimates this figure divided by another peer's, whose forks ran in the same rounds. */
    ForkEstimate over(final ForkFigures other) {
        return ForkEstimate.ofTurns(byFork(), other.byFork());
    }
}
