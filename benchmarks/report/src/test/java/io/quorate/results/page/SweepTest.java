package io.quorate.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.results.Json;
import io.quorate.results.ResultsException;
import io.quorate.results.TextTable;
import io.quorate.results.election.ElectionTimes;
import io.quorate.results.election.LeaderChecks;
import io.quorate.results.election.SweepCell;
import io.quorate.results.page.Sweep.SweepCharts;
import io.quorate.results.stats.Interval;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SweepTest {
    @TempDir
    private Path folder;

    private static SweepCell cell(
            final int heartbeatMs, final double p99Ms, final double falseOnes) {
        return new SweepCell("sim", 3, heartbeatMs, 50, 100, 2000, p99Ms / 2, p99Ms, 2 * p99Ms,
                p99Ms / 2, falseOnes, 1);
    }

    @Test
    void aSweepGoesOnWhereItWasInterrupted() throws IOException {
        Sweep.open(folder).add(cell(10, 90, 2));
        Files.writeString(folder.resolve("cells.csv"), "sim,3,25,50", StandardOpenOption.APPEND);

        final Sweep again = Sweep.open(folder);

        assertTrue(again.has(cell(10, 90, 2).key()));
        assertFalse(again.has(cell(25, 90, 2).key()));
        again.add(cell(25, 80, Double.NaN));
        assertEquals(List.of(cell(10, 90, 2).line(), cell(25, 80, Double.NaN).line()),
                Sweep.open(folder).cells().stream().map(SweepCell::line).toList());
    }

    @Test
    void cellsOfOtherCodeAreKeptWithANote() {
        final Sweep sweep = Sweep.open(folder);
        sweep.continueWith("one");
        sweep.add(cell(10, 90, 2));
        sweep.continueWith("one");
        assertEquals(List.of(), sweep.notes());

        sweep.continueWith("other");

        assertTrue(Sweep.open(folder).notes().get(0).contains("another build"));
    }

    @Test
    void onTheFrontNothingIsBothFasterAndCalmer() {
        final Sweep sweep = Sweep.open(folder);
        List.of(cell(5, 60, 100), cell(10, 80, 20), cell(20, 90, 30), cell(25, 100, 0),
                cell(50, 200, 0)).forEach(sweep::add);

        assertEquals(List.of(5, 10, 25),
                sweep.front().stream().map(SweepCell::heartbeatMs).toList());
        assertEquals(2.996, cell(50, 200, 0).falsePerHour(), 0.001);
    }

    @Test
    void aCellWithoutANeedlessElectionIsBetterThanOneWithOne() {
        assertTrue(cell(50, 200, 0).falsePerHour() < cell(50, 200, 1).falsePerHour());
    }

    @Test
    void cellsOfEarlierVersionsAreReadAndReported() throws IOException {
        Files.writeString(folder.resolve("cells.csv"), "mode,nodes,heartbeat_ms,timeout_min_ms,"
                + "timeout_max_ms,n,p50_ms,p99_ms,max_ms,sim_p50_ms,false_elections,watched_hours\n"
                + "sim,3,5,50,100,2000,70.1,97.2,99.1,70.1,2,1\n");
        final SweepCell before = Sweep.open(folder).cells().get(0);
        assertEquals(6.296, before.falsePerHour(), 0.001);
        assertEquals(List.of(before), Sweep.open(folder).cells());
        assertEquals(List.of("sim", 0), List.of(before.kind(), before.rate()));
        assertTrue(Files.readString(Sweep.open(folder).report("")).contains("97.2"));
    }

    @Test
    void aFileWithoutIntervalsIsReportedAndTakesNewCells() throws IOException {
        Files.writeString(folder.resolve("cells.csv"), "mode,nodes,heartbeat_ms,timeout_min_ms,"
                + "timeout_max_ms,n,p50_ms,p99_ms,max_ms,sim_p50_ms,false_elections,watched_hours,"
                + "most_per_hour\nsim;rate=1000;seed=7,3,5,50,100,2000,70.1,97.2,99,70.1,2,1,8\n");
        Sweep.open(folder).add(checked(3, 10));
        final Sweep sweep = Sweep.open(folder);

        assertEquals(checked(3, 10), sweep.cells().get(1));
        assertEquals(List.of("70.1", "70.0 (68.0 to 72.0)"), TextTable.read(SweepTable.of(sweep))
                .stream().map(row -> row.get("p50 ms")).toList());
        assertTrue(Files.readString(sweep.report("")).contains("\"id\":\"sim-2-p50\""));
    }

    private static SweepCell checked(final int nodes, final int intervalMs) {
        return new SweepCell(SweepCell.mode(true, 1000, "seed=42"), nodes, 5, 50, 100,
                new LeaderChecks(intervalMs, 30, 3),
                new ElectionTimes(2000, 5, new Interval(70, 68, 72), new Interval(97, 96, 98), 99),
                new Interval(71, 69, 73), 2, 1, 9.5);
    }

    @Test
    void theBoundThatWasMeasuredWithACellIsTheOneThatRanksIt() {
        assertEquals(9.5, checked(3, 10).falsePerHour());
    }

    @Test
    void noTwoCellsAreDrawnOnOneSpot() {
        final Sweep sweep = Sweep.open(folder);
        List.of(checked(3, 10), checked(3, 50), checked(5, 10)).forEach(sweep::add);
        final Map<String, Map<String, ?>> charts = new SweepCharts(sweep, "").all().stream()
                .collect(Collectors.toMap(ReportChart::id, ReportChart::data));

        assertEquals(Json.text(List.of(new double[] {0, 0, 70}, new double[] {1, 0, 70})),
                Json.text(charts.get("sim-3-nodes-p50").get("cells")));
        assertEquals(List.of("5, checks 10/30/3"), charts.get("sim-5-nodes-p50").get("xs"));
        assertEquals(List.of(List.of(97.0, 9.5,
                "5 / 50..100, checks 10/30/3; 5 / 50..100, checks 50/30/3")),
                charts.get("pareto-3-nodes").get("points"));
    }

    @Test
    void itsReportHasMapsAndTheFront() throws IOException {
        final Sweep sweep = Sweep.open(folder);
        sweep.add(cell(5, 60, 100));
        final String html = Files.readString(sweep.report("./quorate sweep heartbeat=5 --sim"));
        assertTrue(html.contains("\"kind\":\"heat\"") && html.contains("\"id\":\"pareto\""));
    }

    @Test
    void whatIsNoSweepIsRefusedAndLeftAsItIs() throws IOException {
        final Path file = Files.writeString(folder.resolve("cells.csv"), "a,b\n1,2\n");
        assertThrows(ResultsException.class, () -> Sweep.open(folder));
        Files.writeString(file, SweepCell.HEADER + "\nsim,3\n");
        assertTrue(assertThrows(ResultsException.class, () -> Sweep.open(folder)).getMessage()
                .contains("line 2 is not a valid cell"));
    }

    @Test
    void aLaterReportOpensWithTheCellsAndTheNotesOnThem() throws IOException {
        Sweep.open(folder).add(cell(10, 90, 0));
        Sweep.open(folder).addNote("a fork failed");

        final String page = Files.readString(Sweep.open(folder).report("quorate tune"));

        assertTrue(page.contains("the median election takes 45.0 ms in virtual time, with at most"
                + " 2.996 needless elections an hour."));
        assertTrue(page.contains("Note: a fork failed."));
    }
}
