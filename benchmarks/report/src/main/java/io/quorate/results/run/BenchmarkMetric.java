package io.quorate.results.run;

import java.util.List;

/**
 * What a series of observations is about.
 *
 * @param name      for tables: {@code failover}, {@code throughput}.
 * @param unit      what it is measured in, and so whether less or more is better.
 * @param quantiles which quantiles a comparison looks at.
 * @param isAverage whether each observation is itself an average over an iteration; only the middle
 *                  of such a sample means anything, and a few iterations are enough for it.
 */
public record BenchmarkMetric(String name, Unit unit, List<Double> quantiles, boolean isAverage) {
    private static final List<Double> MIDDLE = List.of(0.5);
    private static final List<Double> TAIL = List.of(0.5, 0.9, 0.99);
    private static final List<Double> LONG_TAIL = List.of(0.5, 0.9, 0.99, 0.999);

    /** What a metric is measured in. */
    public enum Unit {
        /** Nanoseconds: less is better. */
        NANOS,
        /** Operations per second: more is better. */
        OPS_PER_SECOND,
        /** Unwanted events per minute: less is better. */
        PER_MINUTE,
        /** Bytes for each operation: less is better. */
        BYTES,
        /** A time by that of the same machine's floor: less is better. */
        TIMES_FLOOR,
        /** A rate by that of the same machine's floor: more is better. */
        OF_FLOOR;

        /** Whether a ratio of new to old is a change for the better. */
        public boolean isBetter(final double ratio) {
            return this == OPS_PER_SECOND || this == OF_FLOOR ? ratio > 1 : ratio < 1;
        }
    }

    public static BenchmarkMetric throughput() {
        return new BenchmarkMetric("throughput", Unit.OPS_PER_SECOND, MIDDLE, true);
    }

    /** The highest offered rate at which the p99 stays within a limit. */
    public static BenchmarkMetric sustainedRate() {
        return new BenchmarkMetric("sustained rate", Unit.OPS_PER_SECOND, MIDDLE, true);
    }

    static BenchmarkMetric averageTime() {
        return new BenchmarkMetric("average time", Unit.NANOS, MIDDLE, true);
    }

    public static BenchmarkMetric latency() {
        return new BenchmarkMetric("latency", Unit.NANOS, LONG_TAIL, false);
    }

    static BenchmarkMetric sampledTime() {
        return new BenchmarkMetric("sampled time", Unit.NANOS, LONG_TAIL, false);
    }

    static BenchmarkMetric singleShot() {
        return new BenchmarkMetric("time", Unit.NANOS, TAIL, false);
    }

    /** This metric relative to that of the floor benchmark. */
    public BenchmarkMetric byFloor() {
        return new BenchmarkMetric(name + " by the floor's",
                unit == Unit.NANOS ? Unit.TIMES_FLOOR : Unit.OF_FLOOR, MIDDLE, isAverage);
    }

    public static BenchmarkMetric headline(final String name) {
        return new BenchmarkMetric(name, Unit.NANOS, TAIL, false);
    }

    static BenchmarkMetric phase(final String name) {
        return new BenchmarkMetric(name, Unit.NANOS, MIDDLE, false);
    }

    /** Whether this is what a benchmark is about, and not one of its phases. */
    public boolean isMain() {
        return isAverage() || quantiles().size() > 1;
    }
}
