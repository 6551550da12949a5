package io.quorate.results.view;

import io.quorate.results.run.BenchmarkMetric;
import io.quorate.results.stats.FigureFormat;
import io.quorate.results.stats.Interval;

/**
 * The unit in which a person reads a metric.
 *
 * @param symbol the unit's name for a table.
 * @param size   how many of the metric's own units it holds.
 */
public record DisplayUnit(String symbol, double size) {
    private static final DisplayUnit[] TIMES = {
        new DisplayUnit("ns", 1), new DisplayUnit("us", 1e3), new DisplayUnit("ms", 1e6),
        new DisplayUnit("s", 1e9)};
    private static final DisplayUnit OPS_PER_SECOND = new DisplayUnit("ops/s", 1);
    private static final DisplayUnit RATIO = new DisplayUnit("x", 1);

    /** The largest unit in which a typical figure is at least 1. */
    public static DisplayUnit of(final BenchmarkMetric.Unit unit, final double typical) {
        return switch (unit) {
            case NANOS -> ofNanos(typical);
            case OPS_PER_SECOND -> OPS_PER_SECOND;
            case PER_MINUTE -> new DisplayUnit("1/min", 1);
            case BYTES -> new DisplayUnit("B/op", 1);
            case TIMES_FLOOR, OF_FLOOR -> RATIO;
        };
    }

    /** Returns the largest unit of time in which {@code nanos} is at least 1. */
    public static DisplayUnit ofNanos(final double nanos) {
        DisplayUnit fit = TIMES[0];
        for (final DisplayUnit scale : TIMES) {
            if (Math.abs(nanos) >= scale.size) {
                fit = scale;
            }
        }
        return fit;
    }

    /** Converts {@code figure} from the metric's own unit to this unit. */
    public double from(final double figure) {
        return figure / size;
    }

    /** Formats {@code figure} and its interval in this unit, without the symbol. */
    public String format(final Interval figure) {
        return FigureFormat.of(figure.dividedBy(size));
    }
}
