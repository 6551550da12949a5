package io.quorate.results.compare;

import io.quorate.results.Links;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.Series;
import io.quorate.results.stats.ForkEstimate;
import io.quorate.results.stats.Observations;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Sets the commits of two runs in relation to their floors: what the same machine did at that time
 * without any protocol. No change of Quorate touches the floor, so that what it differs by is the
 * machine's doing.
 */
final class FloorRelativeComparison {
    private final List<SeriesMatcher.Pair> pairs;

    FloorRelativeComparison(final List<SeriesMatcher.Pair> pairs) {
        this.pairs = pairs;
    }

    /**
     * Whether only the machine's state can make the floors of two runs differ. A run that names no
     * links had other ones than today's default.
     */
    static boolean fits(final RecordedRun a, final RecordedRun b) {
        return Stream.of(a, b).map(run -> List.of(run.info().jvmFlags(),
                run.environment().fact("jvm", "version"), run.environment().fact("jvm", "gc"),
                run.info().settings().containsKey(Links.KEY))).distinct().count() == 1;
    }

    /** Whether a delay or the disk sets the pace, neither of which the floor has. */
    private static boolean waits(final Series series) {
        return !series.params().getOrDefault("roundTripMs", "0").equals("0")
                || "fsync".equals(series.params().get("durability"));
    }

    /**
     * Returns rows that compare A and B after dividing each by its own run's floor benchmark.
     * Benchmarks without the same floor in both runs get no row, because different floors would
     * divide out the very setting that is compared.
     */
    List<ComparisonRow.Unjudged> rows() {
        final List<ComparisonRow.Unjudged> rows = new ArrayList<>();
        for (final SeriesMatcher.Pair pair : pairs) {
            final Optional<Series> a =
                    Floors.of(pair.a(), pairs.stream().map(SeriesMatcher.Pair::a).toList());
            final Optional<Series> b =
                    Floors.of(pair.b(), pairs.stream().map(SeriesMatcher.Pair::b).toList());
            if (!Floors.isFloor(pair.a().title()) && a.isPresent() && b.isPresent()
                    && !waits(pair.a()) && !waits(pair.b())
                    && Floors.setUp(a.get()).equals(Floors.setUp(b.get()))) {
                row(pair, new SeriesMatcher.Pair(pair.key(), a.get(), b.get()))
                        .ifPresent(rows::add);
            }
        }
        return rows;
    }

    /**
     * Returns whether a row depends on the machine's speed. That holds for a floor benchmark's row,
     * and for a row that {@code all} also has in a floor-relative version.
     */
    static boolean isOfMachine(final ComparisonRow row, final List<ComparisonRow> all) {
        return Floors.isFloor(row.benchmark()) || all.stream().anyMatch(other ->
                other.benchmark().equals(row.benchmark()) && other.key().equals(row.key())
                && other.metric().equals(row.metric().byFloor()));
    }

    private static Optional<ComparisonRow.Unjudged> row(final SeriesMatcher.Pair pair,
            final SeriesMatcher.Pair floor) {
        final Optional<ForkEstimate> a = byFloor(pair.a(), floor.a());
        final Optional<ForkEstimate> b = byFloor(pair.b(), floor.b());
        return a.isEmpty() || b.isEmpty() ? Optional.empty() : Optional.of(ComparisonRow.of(
                pair.a().title(), pair.key(), pair.a().metric().byFloor(), 0.5,
                side(pair.a(), floor.a(), a.get()), side(pair.b(), floor.b(), b.get()),
                b.get().over(a.get())));
    }

    private static Optional<ForkEstimate> byFloor(final Series series, final Series floor) {
        return series.figure(0.5).isEmpty() || floor.figure(0.5).isEmpty() ? Optional.empty()
                : Optional.of(series.relativeTo(floor, 0.5));
    }

    private static ComparisonRow.Side side(final Series series, final Series floor,
            final ForkEstimate estimate) {
        final Observations observations = series.observations();
        return new ComparisonRow.Side(estimate.interval(),
                Math.min(observations.forks(), floor.observations().forks()), observations.n());
    }
}
