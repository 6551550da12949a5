package io.quorate.peers;

import io.quorate.results.ForkEstimate;
import io.quorate.results.PerformanceBar;
import java.util.List;

/**
 * A figure of a peer.
 *
 * @param median over all forks
 * @param forks  that of each fork, in their order
 */
record ForkFigure(double median, List<Double> forks) {
    private double[] byFork() {
        return forks.stream().mapToDouble(Double::doubleValue).toArray();
    }

    /** Holds the figure itself against a bound. */
    PerformanceBar bar(final String what, final boolean isAtLeast, final double bound) {
        return PerformanceBar.of(what, isAtLeast, bound, median, ForkEstimate.of(byFork()));
    }

    /** Holds its ratio to another peer's figure, whose forks ran in turns with these. */
    PerformanceBar bar(final String what, final boolean isAtLeast, final double bound,
            final ForkFigure other) {
        return PerformanceBar.of(what, isAtLeast, bound, median / other.median,
                ForkEstimate.ofTurns(byFork(), other.byFork()));
    }
}
