package io.quorate.results.run;

import io.quorate.results.stats.Interval;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * One estimate: a row of {@code results.csv}. Every table and every curve is made of these.
 *
 * @param benchmark its short name
 * @param params    those that were in force
 * @param rules     what a plan gave in place of some of them, such as {@code 5..10 heartbeats}
 * @param statistic such as {@code p99}; {@value #MEDIAN} for the median, and empty for a rate of
 *                  events
 * @param value     in the unit, with its 95 % interval if it has one
 * @param n         the observations of all forks
 * @param isMain    whether it is shown unless others are asked for
 * @param isFailed  whether an open loop has missed its rate, so that the figure is of its queue
 */
public record Figure(String benchmark, SortedMap<String, String> params, Map<String, String> rules,
        String metric, String statistic, BenchmarkMetric.Unit unit, Interval value, int forks,
        long n, boolean isMain, boolean isFailed) {
    public static final String MEDIAN = "p50";

    /** A main figure whose parameters were all given as they are. */
    public Figure(final String benchmark, final SortedMap<String, String> params,
            final String metric, final String statistic, final BenchmarkMetric.Unit unit,
            final Interval value, final int forks, final long n) {
        this(benchmark, params, Map.of(), metric, statistic, unit, value, forks, n, true, false);
    }

    /** Returns a copy with other parameters and rules. */
    public Figure with(final SortedMap<String, String> others, final Map<String, String> given) {
        return new Figure(benchmark, others, given, metric, statistic, unit, value, forks, n,
                isMain, isFailed);
    }

    /** Returns a copy that is marked as failed, or not. */
    public Figure failed(final boolean hasFailed) {
        return new Figure(benchmark, params, rules, metric, statistic, unit, value, forks, n,
                isMain, hasFailed);
    }

    /** Returns the metric, followed by the statistic unless that is the median. */
    public String label() {
        return statistic.equals(MEDIAN) ? metric : (metric + " " + statistic).strip();
    }

    /** Whether the words are its label, which the benchmark may precede; case does not count. */
    public boolean isCalled(final String words) {
        return Stream.of("", benchmark + " ", benchmark.replaceFirst("\\.\\w+$", " "))
                .flatMap(start -> Stream.of(start + label(), start + metric + " " + statistic))
                .anyMatch(words.strip()::equalsIgnoreCase);
    }
}
