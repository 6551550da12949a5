package io.quorate.results.stats;

import io.quorate.results.TextTable;
import java.util.List;

/**
 * A bound that Quorate has set itself, and the figure that is held against it. A figure is a ratio
 * of two that were measured in one run, as little else holds on another machine or another day; or
 * it is a time in seconds that must hold on any machine. The name of a figure that is meant for
 * one machine alone ends in that.
 *
 * @param figure    what was divided by what, or how long it took
 * @param isAtLeast whether the figure must not be lower than the bound; else not higher
 * @param bound     the bound
 * @param measured  the figure
 * @param interval  its 95 % interval; null where it is not known
 */
public record PerformanceTarget(String figure, boolean isAtLeast, double bound, double measured,
        Interval interval) {
    /** Whether a figure keeps to its bound. */
    public enum Verdict {
        /** The whole interval does. */
        MET("met"),
        /** The whole interval does not. */
        MISSED("missed"),
        /** The interval holds the bound: more forks would settle it. One fork has no interval. */
        OPEN("open");

        private final String word;

        Verdict(final String word) {
            this.word = word;
        }

        @Override
        public String toString() {
            return word;
        }
    }

    /** Refuses an interval that belongs to another estimate. */
    public PerformanceTarget {
        if (interval != null && Double.compare(measured, interval.estimate()) != 0) {
            throw new IllegalArgumentException(figure + " is " + measured
                    + ", but its interval is that of " + interval.estimate());
        }
    }

    /** A figure without an interval: it is taken for exact. */
    public PerformanceTarget(final String figure, final boolean isAtLeast, final double bound,
            final double measured) {
        this(figure, isAtLeast, bound, measured, null);
    }

    /**
     * Creates a target for the estimate of {@code forks}, with the interval of that estimate.
     *
     * @param pooled the figure of all forks together; it is shown only if the forks give no
     *               estimate, because one of them has measured 0
     */
    public static PerformanceTarget of(final String figure, final boolean isAtLeast,
            final double bound, final double pooled, final ForkEstimate forks) {
        final Interval span = Double.isFinite(forks.log()) ? forks.interval()
                : Interval.unbounded(pooled);
        return new PerformanceTarget(figure, isAtLeast, bound, span.estimate(), span);
    }

    /** Whether the measured figure meets the bound, ignoring its confidence interval. */
    public boolean isMet() {
        return isMetBy(measured);
    }

    private boolean isMetBy(final double value) {
        return isAtLeast ? value >= bound : value <= bound;
    }

    /** Returns whether the target is met, missed or open, by the confidence interval if any. */
    public Verdict verdict() {
        if (interval == null) {
            return isMet() ? Verdict.MET : Verdict.MISSED;
        }
        if (isMetBy(interval.low()) && isMetBy(interval.high())) {
            return Verdict.MET;
        }
        return isMetBy(interval.low()) || isMetBy(interval.high()) ? Verdict.OPEN : Verdict.MISSED;
    }

    /** A table with a row and a verdict for each bar. */
    public static TextTable table(final List<PerformanceTarget> bars) {
        final boolean hasIntervals = bars.stream().anyMatch(bar -> bar.interval != null);
        final TextTable table = new TextTable().left("bar").right("needed").right("measured");
        if (hasIntervals) {
            table.right("95 % interval");
        }
        table.left("verdict");
        for (final PerformanceTarget bar : bars) {
            final String needed = (bar.isAtLeast ? ">= " : "<= ") + FigureFormat.ratio(bar.bound);
            if (hasIntervals) {
                table.row(bar.figure, needed, bar.estimate(), bar.reach(), bar.verdict());
            } else {
                table.row(bar.figure, needed, bar.estimate(), bar.verdict());
            }
        }
        return table;
    }

    private String estimate() {
        return interval == null ? FigureFormat.ratio(measured) : FigureFormat.estimate(interval);
    }

    private String reach() {
        if (interval == null) {
            return "-";
        }
        return Double.isInfinite(interval.high()) ? "one fork" : FigureFormat.range(interval);
    }
}
