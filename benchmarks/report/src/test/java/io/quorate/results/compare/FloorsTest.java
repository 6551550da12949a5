package io.quorate.results.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.results.compare.Comparison.FloorRelativeComparison;
import io.quorate.results.run.BenchmarkMetric;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.Runs;
import io.quorate.results.run.Series;
import io.quorate.results.stats.SingleValueObservations;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FloorsTest {
    private static Series series(final String title, final String driver, final double rate) {
        return new Series(title, new TreeMap<>(Map.of("window", "64", "driver", driver)),
                BenchmarkMetric.throughput(),
                new SingleValueObservations(List.of(new double[] {rate})));
    }

    private final List<Series> auto =
            List.of(series("Commit.commit", "auto", 10), series("Floor.floor", "auto", 100));
    private final List<Series> own =
            List.of(series("Commit.commit", "own", 1), series("Floor.floor", "own", 2));
    private final List<Series> both = Stream.concat(auto.stream(), own.stream()).toList();

    @Test
    void aSeriesHasTheFloorOfItsOwnParametersOrNone() {
        assertEquals(Optional.of(own.get(1)), Floors.of(own.get(0), both));
        assertEquals(Optional.empty(), Floors.of(own.get(0), auto));
    }

    @Test
    void runsAreNotComparedByFloorsThatTheComparedSettingHasChanged() {
        assertEquals(1,
                new FloorRelativeComparison(new SeriesMatcher(own, own).pairs()).rows().size());
        assertEquals(List.of(),
                new FloorRelativeComparison(new SeriesMatcher(auto, own).pairs()).rows());
    }

    @Test
    void commitsThatWaitForARoundTripAreComparedDirectly() {
        final List<Series> delayed = List.of(auto.get(1), new Series("Commit.commit",
                new TreeMap<>(Map.of("window", "64", "round-trip", "20ms")),
                BenchmarkMetric.throughput(), auto.get(0).observations()));

        assertEquals(List.of(),
                new FloorRelativeComparison(new SeriesMatcher(delayed, delayed).pairs()).rows());
    }

    @Test
    void floorsOfDifferentJvmsAreNotUsed(@TempDir final Path results) {
        final Runs runs = new Runs(results);
        final RecordedRun a = RecordedRun.open(runs.failoverRun("a", 50, 100));

        assertTrue(FloorRelativeComparison.fits(a, a));
        assertFalse(FloorRelativeComparison.fits(a,
                RecordedRun.open(runs.fact("jvm", "version", "99").failoverRun("b", 50, 100))));
    }

    @Test
    void whatNoiseLeavesOfTwoRunsKeepsItsParameters() {
        assertEquals(List.of(), new SeriesMatcher(auto, own, both, both).pairs());
    }
}
