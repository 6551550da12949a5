package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.OneJmhAtATime;
import io.quorate.benchmarks.cli.SweepPlan.ElectionCount;
import io.quorate.results.TextTable;
import io.quorate.results.election.HostPauseLog;
import io.quorate.results.page.Sweep;
import io.quorate.results.run.RecordedRun;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SweepCommandTest {
    @TempDir
    Path home;

    /** An hour with one pause of 150 ms. */
    @BeforeEach
    void sample() {
        System.setProperty("quorate.home", home.toString());
        final Histogram hour = new Histogram(2);
        hour.recordValue(150_000_000);
        hour.setStartTimeStamp(1_700_000_000_000L);
        hour.setEndTimeStamp(1_700_003_600_000L);
        HostPauseLog.append(home.resolve(TuneCommand.QUIET), hour);
    }

    @AfterEach
    void forgetHome() {
        System.clearProperty("quorate.home");
    }

    private String[] words(final String arguments) {
        return Stream.concat(Stream.of("tune", "--pauses", home.toString(), "rate=0"),
                Stream.of(arguments.split(" "))).toArray(String[]::new);
    }

    private String tune(final int exitCode, final String arguments) {
        final StringWriter text = new StringWriter();
        final PrintWriter out = new PrintWriter(text);
        assertEquals(exitCode, new Quorate(out, out).run(words(arguments)), text.toString());
        return text.toString();
    }

    private static List<String> column(final String said, final String heading) {
        return TextTable.read(said).stream().map(row -> row.get(heading)).toList();
    }

    private static double median(final String said, final int row) {
        final String figure = column(said, "p50 ms").get(row);
        assertTrue(figure.matches("\\S+ \\(\\S+ to \\S+\\)"), said);
        return Double.parseDouble(figure.replaceFirst(" .*", ""));
    }

    /** With checks: three timeouts of 30 ms, and two and a half intervals. */
    @Test
    void cellsWithAndWithoutChecksStandInOneTable() {
        final String said = tune(0, "checkIntervalMs=0,10,50 timeout=300 --sim --elections 50");

        assertTrue(said.contains("run with detector=leader-check"), said);
        assertEquals(List.of("none", "10", "50"), column(said, "check ms"));
        assertEquals(295, median(said, 0), 3);
        assertEquals(115, median(said, 1), 3);
        assertEquals(215, median(said, 2), 10);
        assertEquals(List.of("2.996", "4.744", "2.996"), column(said, "needless/h, at most"));
    }

    @Test
    void randomElectionsAreSlowerAndHaveCellsOfTheirOwn() {
        final String command = "timeout=300 rate=0 --sim --elections 50";

        assertEquals(295, median(tune(0, command), 0), 3);
        assertEquals(383, median(tune(0, command + " --election random"), 0), 40);
    }

    @Test
    void whatTheBudgetDropsIsNamedAndMeasuredNextTime() {
        final String command = "heartbeat=5,10 --sim --elections 10 --budget ";
        assertTrue(tune(0, command + "0s").contains("timeout 50..100 ms, idle (no time left)"));
        assertEquals(List.of("5", "10"), column(tune(0, command + "1h"), "heartbeat ms"));
        assertTrue(tune(0, command + "0s").contains("No cell was dropped."));
    }

    @Test
    void aCellThatWasCutShortIsNamedAndMeasuredAgain() throws IOException {
        final String command = "--sim --elections 15";
        final Path cells = Path.of(tune(0, command).replaceFirst("(?s).*figures in ", "").strip())
                .resolveSibling("cells.csv");
        Files.writeString(cells, Files.readString(cells).replace(",3,,,\n", ",2,,,\n"));

        assertTrue(tune(0, command + " --budget 0s").contains("all but 2 forks of 3 nodes"));
        assertTrue(tune(0, command).contains("No cell was dropped."));
    }

    @Test
    void aCellOfTheOldMethodIsKeptButNotUsed() throws IOException {
        final Path folder = Files.createDirectories(home.resolve(
                "results/runs/sweeps/sim_electionTimeoutMinMs-50_heartbeatMs-10_nodes-3_rate-0"));
        Files.writeString(folder.resolve("cells.csv"), "mode,nodes,heartbeat_ms,timeout_min_ms,"
                + "timeout_max_ms,n,p50_ms,p99_ms,max_ms,sim_p50_ms,false_elections,watched_hours,"
                + "most_per_hour\nsim;rate=0;elections=30;seed=42;bursts="
                + HostPauseLog.read(home.resolve(TuneCommand.QUIET)).id()
                + ",3,10,50,100,30,999,,999,999,1,1,4.7\n");
        final String said = tune(0, "--sim --elections 30");

        assertTrue(said.contains("note: the cells of an earlier version"), said);
        assertEquals(45, median(said, 0), 3);
        assertEquals(2, Sweep.open(folder).cells().size());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "0 | --sim --elections 6 heartbeat=5 heartbeatMs=9 | so it has the values 5,9",
        "0 | --sim --elections 6 checkIntervalMs=0 checkRetries=2 | checkRetries has no effect",
        "0 | --sim --elections 6 checkRetries=2 rate=9 | rate has no effect on cells with checks",
        "0 | --sim --elections 6 --trials 0 | --trials has no effect with --sim",
        "0 | --sim --elections 6 nodes=2,3  | idle (nodes must be 3 to 7",
        "0 | --sim --elections 7            | rounded up to 2 forks of 4",
        "0 | --sim --elections 1            | a median needs 5",
        "2 | --sim --elections 0            | --elections must be 1 or more",
        "2 | --trials 0                     | --trials must be 1 or more",
        "2 | nodes=9                        | no cell can be run: nodes must be 3 to 7",
        "2 | --nodes=5 --measured 9   | --nodes cannot be used with a grid: write nodes=N; --m",
        "2 | --busy --background            | --busy cannot be used with a grid",
    })
    void nothingIsDroppedSilently(final int exitCode, final String arguments, final String why) {
        final String said = tune(exitCode, arguments);
        assertTrue(said.contains(why), said);
    }

    @Nested
    @Tag("long")
    @ExtendWith(OneJmhAtATime.class)
    class OnThisMachine {
        @Test
        void theSameCommandFinishesTheOneRunThatWasInterrupted() {
            final String command = "checkIntervalMs=0,300 --trials 6";
            final SweepPlan plan = new SweepPlan(
                    new SweepGrid(List.of("checkIntervalMs=0,300", "rate=0")).points(),
                    new ElectionCount(6), 42, Duration.ofMinutes(15),
                    List.of(Quorate.meant(words(command))));
            final Path run;
            try (PlanRunner unfinished = PlanRunner.open(plan.forks(), false)) {
                unfinished.measure(ProgressLine.of(unfinished.forksLeft()));
                run = unfinished.folders().get(0);
            }
            final String said = tune(0, command);

            assertEquals(12, RecordedRun.open(run).trials().size());
            assertTrue(median(said, 0) < 600 && median(said, 1) > 600, said);
        }
    }
}
