package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.cli.PerformanceGoals.Figure;
import io.quorate.benchmarks.cli.PerformanceGoals.Rule;
import io.quorate.results.run.Series;
import io.quorate.results.stats.ForkEstimate;
import io.quorate.results.stats.PerformanceTarget;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Holds a run against the bars of docs/PERFORMANCE.md, those that it has all figures for. */
final class PerformanceGoalEvaluator {
    private static final double NANOS_PER_SECOND = 1e9;

    private final List<Series> series;
    private final Function<Series, Optional<Series>> latencies;

    /** One figure of a run: its value over all forks, and that of each. */
    @SuppressWarnings("ArrayRecordComponent")            // never compared
    private record Value(double all, double... forks) {
        /** Converts this duration of {@code count} operations into a rate. */
        Value asRateOf(final double count) {
            return new Value(count / all, Arrays.stream(forks).map(time -> count / time).toArray());
        }

        /** Adds another figure to this one, fork by fork. */
        Value plus(final Value other) {
            return new Value(all + other.all,
                    IntStream.range(0, Math.min(forks.length, other.forks.length))
                            .mapToDouble(i -> forks[i] + other.forks[i]).toArray());
        }
    }

    /** Of those series, whose latencies are found so. */
    PerformanceGoalEvaluator(final List<Series> series, final Function<Series,
            Optional<Series>> latencies) {
        this.series = series;
        this.latencies = latencies;
    }

    /** Evaluates the performance goals for which this run has all figures. */
    List<PerformanceTarget> held() {
        return PerformanceGoals.ALL.stream().flatMap(this::hold).toList();
    }

    private Stream<PerformanceTarget> hold(final Rule rule) {
        final List<Optional<Value>> divisors = rule.to().stream().map(this::value).toList();
        final Optional<Value> of = value(rule.of());
        if (of.isEmpty() || divisors.stream().anyMatch(Optional::isEmpty)) {
            return Stream.empty();
        }
        final Value figure = of.get();
        final Value divisor = divisors.stream().map(Optional::get).reduce(Value::plus)
                .orElseGet(() -> seconds(figure.forks().length));
        return Stream.of(PerformanceTarget.of(rule.what(), rule.isAtLeast(), rule.bound(),
                figure.all() / divisor.all(),
                ForkEstimate.ofTurns(figure.forks(), divisor.forks())));
    }

    /** Returns the constant 10^9, the nanoseconds in a second, as a figure with that many forks. */
    private static Value seconds(final int forks) {
        final double[] each = new double[forks];
        Arrays.fill(each, NANOS_PER_SECOND);
        return new Value(NANOS_PER_SECOND, each);
    }

    private Optional<Value> value(final Figure figure) {
        final List<Series> fitting = series.stream().filter(figure::isOf).toList();
        final Optional<Series> found = fitting.stream().findFirst();
        if (fitting.stream().map(Series::params).distinct().count() != 1
                || found.get().missedItsRate()) {
            return Optional.empty();
        }
        return switch (figure.statistic()) {
            case SCORE -> value(found, 0.5);
            case P50 -> value(latencies.apply(found.get()), 0.5);
            case P99 -> value(latencies.apply(found.get()), 0.99);
            case CAUGHT_UP -> value(found, 0.5).map(time -> time.asRateOf(NANOS_PER_SECOND
                    * Long.parseLong(found.get().params().get("behind"))));
        };
    }

    /**
     * Returns quantile {@code q} of a series; it has no interval if the forks have too few
     * observations.
     */
    private static Optional<Value> value(final Optional<Series> of, final double q) {
        return of.map(one -> new Value(one.observations().quantile(q), one.byFork(q)));
    }
}
