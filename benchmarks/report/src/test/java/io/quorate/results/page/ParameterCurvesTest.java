package io.quorate.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.results.run.RunFolder;
import io.quorate.results.run.Runs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ParameterCurvesTest {
    @TempDir
    private Path results;

    private static Plot opening(final RunFolder run) {
        run.finish();
        return HtmlReport.of(List.of(run.path())).plots().get(0);
    }

    @Test
    void theParameterWithMoreValuesIsTheAxisAndTheOtherGivesTheLines() throws IOException {
        final Runs runs = new Runs(results);
        final RunFolder run = runs.start("run");
        for (final int heartbeatMs : new int[] {10, 50}) {
            Map.of("500us", 30, "20ms", 90, "1s", 3000)
                    .forEach((interval, ms) -> runs.failovers(run,
                            Map.of("heartbeatMs", "" + heartbeatMs, "check.interval", interval), 3,
                            5, ms));
        }

        final Plot plot = opening(run);

        assertEquals("check.interval, ms", plot.xAxis());
        assertEquals(Set.of("heartbeat=10ms", "heartbeat=50ms"), Set.copyOf(plot.names()));
        final List<Plot.Point> line = plot.panels().get(0).curves().get("heartbeat=50ms");
        assertEquals(List.of(0.5, 20.0, 1000.0), line.stream().map(Plot.Point::x).toList());
        assertEquals(100, line.get(2).y().estimate() / line.get(0).y().estimate(), 10);
        final List<String> csv = Files.readAllLines(run.path().resolve("trials.csv"));
        assertTrue(csv.get(0).endsWith(",param.check.interval,param.heartbeat"), csv.get(0));
        assertTrue(csv.get(1).endsWith(",10ms"), csv.get(1));
    }

    @Test
    void wordsStandOnTheAxisAsTheyAre() {
        final Runs runs = new Runs(results);
        final RunFolder run = runs.start("run");
        runs.throughput(run, Map.of("storage", "mapped"), 3, 2000);
        runs.throughput(run, Map.of("storage", "chronicle"), 3, 1000);

        final Plot plot = opening(run);

        assertEquals(Set.of("mapped", "chronicle"), Set.copyOf(plot.xLabels().values()));
    }
}
