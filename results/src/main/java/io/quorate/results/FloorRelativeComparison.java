package io.quorate.results;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Sets the commits of two runs in relation to their floors: what the same machine did at that time
 * without any protocol. No change of Quorate touches the floor, so that what it differs by is the
 * machine's doing.
 */
final class FloorRelativeComparison {
    private static final Set<String> FLOORS = Set.of("Floor.floor", "floor");
    private static final List<String> SHARED = List.of("transport", "payload", "window");

    private final List<SeriesMatcher.Pair> pairs;

    FloorRelativeComparison(final List<SeriesMatcher.Pair> pairs) {
        this.pairs = pairs;
    }

    /**
     * Returns rows that compare A and B after dividing each by its own run's floor benchmark.
     * Benchmarks without a floor in both runs get no row.
     */
    List<ComparisonRow.Unjudged> rows() {
        final List<ComparisonRow.Unjudged> rows = new ArrayList<>();
        for (final SeriesMatcher.Pair pair : pairs) {
            if (!isFloor(pair) && pair.a().params().containsKey("window")) {
                pairs.stream().filter(floor -> isFloor(floor) && isOf(floor.a(), pair.a())
                        && isOf(floor.b(), pair.b())).findFirst()
                        .flatMap(floor -> row(pair, floor)).ifPresent(rows::add);
            }
        }
        return rows;
    }

    /**
     * Returns whether a row depends on the machine's speed. That holds for a floor benchmark's row,
     * and for a row that {@code all} also has in a floor-relative version.
     */
    static boolean isOfMachine(final ComparisonRow row, final List<ComparisonRow> all) {
        return FLOORS.contains(row.benchmark()) || all.stream().anyMatch(other ->
                other.benchmark().equals(row.benchmark()) && other.key().equals(row.key())
                && other.metric().equals(row.metric().byFloor()));
    }

    private static boolean isFloor(final SeriesMatcher.Pair pair) {
        return FLOORS.contains(pair.a().title());
    }

    private static boolean isOf(final Series floor, final Series series) {
        return floor.metric().name().equals(series.metric().name())
                && floor.params().getOrDefault("legs", "2").equals(
                        "network".equals(series.params().get("client")) ? "4" : "2")
                && SHARED.stream().allMatch(name -> floor.params().getOrDefault(name, "")
                        .equals(series.params().getOrDefault(name, "")));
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
