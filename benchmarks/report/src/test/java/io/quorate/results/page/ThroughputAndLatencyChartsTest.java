package io.quorate.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RunFolder;
import io.quorate.results.run.RunPart;
import io.quorate.results.run.Runs;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThroughputAndLatencyChartsTest {
    @TempDir
    private Path results;

    @Test
    void moreCurvesThanTheEyeTellsApartAreSpreadOverSeveralFigures() {
        final RunFolder run = new Runs(results).start("quick");
        try (RunPart part = RunPart.in(run.path(), 0, 100)) {
            final Histogram latency = new Histogram(3);
            latency.recordValueWithCount(20_000, 1_000);
            IntStream.range(0, 13).forEach(i -> part.record("commit_window=" + i, "", latency));
        }
        run.finish();

        assertEquals(List.of(4, 4, 5),
                new ThroughputAndLatencyCharts(List.of(RecordedRun.open(run.path()))).all()
                        .stream().map(figure -> ((List<?>) figure.data().get("curves")).size())
                        .toList());
    }

    /** The interval of two forks is nine times as wide: it would not fit into the chart. */
    @ParameterizedTest(name = "{0} forks: {1} figures a point")
    @CsvSource({"1, 2", "2, 2", "3, 4"})
    void aPercentileHasABandFromThreeForksOn(final int forks, final int figures) {
        final RunFolder run = new Runs(results).start("quick");
        for (int fork = 1; fork <= forks; fork++) {
            try (RunPart part = RunPart.in(run.path(), fork, 100)) {
                final Histogram latency = new Histogram(3);
                latency.recordValueWithCount(20_000 + fork, 1_000);
                part.record("commit_window=64", "", latency);
            }
        }
        run.finish();

        final ReportChart figure =
                new ThroughputAndLatencyCharts(List.of(RecordedRun.open(run.path()))).all().get(0);

        final Map<?, ?> curve = (Map<?, ?>) ((List<?>) figure.data().get("curves")).get(0);
        final double[] first = (double[]) ((List<?>) curve.get("points")).get(0);
        assertEquals(figures, first.length);
    }
}
