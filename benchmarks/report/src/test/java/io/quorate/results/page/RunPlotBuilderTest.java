package io.quorate.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.results.page.Plot.PlotAxis;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RunFolder;
import io.quorate.results.run.RunPart;
import io.quorate.results.run.Runs;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathFactory;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.w3c.dom.Document;

class RunPlotBuilderTest {
    private static final int FORKS = 3;

    @TempDir
    private Path results;

    private static RunPlotBuilder plots(final RunFolder run) {
        run.finish();
        return new RunPlotBuilder(List.of(RecordedRun.open(run.path())));
    }

    /** Latencies of 10, 20 and 40 us in the three forks. */
    private static void latencies(final RunFolder run, final String... logs) {
        for (int fork = 0; fork < FORKS; fork++) {
            try (RunPart part = RunPart.in(run.path(), fork, 100 + fork)) {
                final Histogram latency = new Histogram(5);
                latency.recordValueWithCount(10_000L << fork, 100);
                Stream.of(logs).forEach(log -> part.record(log, "", latency));
            }
        }
    }

    @Test
    void latencyByLoadHasACurveForEachConfigurationWithIntervalsByTheForks() {
        final RunFolder run = new Runs(results).start("run");
        latencies(run, "open_rate=100", "open_rate=20", "open_client=network_rate=100",
                "open_client=network_rate=20");

        final Plot plot = plots(run).byLoad().get(0);

        assertEquals(Set.of("commit", "commit client=network"), Set.copyOf(plot.names()));
        assertEquals(List.of("p50", "p90", "p99"),
                plot.panels().stream().map(Plot.Panel::title).toList(), "too few for p99.9");
        final Plot.Point first = plot.panels().get(0).curves().get("commit").get(0);
        assertEquals(20, first.x());
        assertEquals(20, first.y().estimate(), 0.01);
        assertEquals(20 * Math.exp(4.3027 * Math.log(2) / Math.sqrt(FORKS)), first.y().high(), 0.1);
    }

    @Test
    void aRateThatWasMissedIsMarked() {
        final Runs runs = new Runs(results);
        final RunFolder run = runs.start("run");
        runs.throughput(run, Map.of("rate", "1000"), FORKS, 1010);
        runs.throughput(run, Map.of("rate", "2000"), FORKS, 1500);
        latencies(run, "open_rate=1000", "open_rate=2000");

        final Plot plot = plots(run).byLoad().get(0);

        assertEquals(List.of(false, true),
                plot.panels().get(0).points().map(Plot.Point::isFailed).toList());
        assertTrue(plot.table().contains("FAILED"), plot.table());
    }

    @Test
    void aSingleRateMakesNoFigureAndSevenSystemsMakeTwo() {
        final RunFolder single = new Runs(results).start("single");
        latencies(single, "open_rate=100");
        final RunFolder many = new Runs(results).start("many");
        latencies(many, IntStream.range(0, 14)
                .mapToObj(i -> "peer-open_peer=p" + i / 2 + "_rate=" + (100 + i % 2))
                .toArray(String[]::new));

        final List<Plot> plots = plots(many).all();

        assertEquals(List.of(), plots(single).all());
        assertEquals(List.of("ramp", "ramp-2"), plots.stream().map(Plot::id).toList());
        assertEquals(List.of(3, 4), plots.stream().map(plot -> plot.names().size()).toList());
    }

    @Test
    void anExperimentIsDrawnAsADocumentOfItsOwnWithAnIntervalForEachPoint() throws Exception {
        final Runs runs = new Runs(results);
        final RunFolder run = runs.start(RunPlotBuilder.EXPERIMENT);
        for (final int heartbeatMs : new int[] {5, 50}) {
            runs.throughput(run, Runs.params(heartbeatMs), FORKS, 1e6);
            runs.failovers(run, Map.of("heartbeatMs", "" + heartbeatMs, "detector", "leader-check",
                    "checkIntervalMs", "10"), FORKS, 5, 6 * heartbeatMs);
        }
        final Plot plot = plots(run).byHeartbeat().get(0);

        final Document svg = DocumentBuilderFactory.newInstance().newDocumentBuilder()
                .parse(plot.writeSvg(results).toFile());

        assertEquals(List.of("checks every 10 ms", "election timeout"), plot.names());
        assertEquals(300, plot.panels().get(0).points().toList().get(1).y().estimate(), 10);
        assertEquals(4, XPathFactory.newInstance().newXPath()
                .evaluateExpression("count(//*[@class='interval'])", svg, Integer.class));
    }

    @ParameterizedTest
    @CsvSource({"37, 355, 20 50 100 200 500", "0.3, 0.4, 0.2 0.5", "900, 2e6, 1k 10k 100k 1M"})
    void anAxisIsLabelledWithRoundValues(final double low, final double high, final String labels) {
        assertEquals(labels, PlotAxis.logarithmic(low, high).ticks().stream().map(PlotAxis::label)
                .collect(Collectors.joining(" ")));
    }

    @Test
    void aPanelOfAnExperimentNamesAFaultThatIsNoCrash() {
        final Runs made = new Runs(results);
        final RunFolder run = made.start(RunPlotBuilder.EXPERIMENT);
        made.failovers(run, Map.of("heartbeatMs", "5", "fault", "transfer", "roundTripMs", "0"), 2,
                5, 4);

        assertEquals("Failover, under load, fault=transfer",
                plots(run).byHeartbeat().get(0).panels().get(0).title());
    }
}
