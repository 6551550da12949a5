package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.OneJmhAtATime;
import io.quorate.results.run.RecordedRun;
import io.quorate.server.cli.BadInputException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans as files: what they mean, and what running them again measures. */
@ExtendWith(OneJmhAtATime.class)
class PlanTest {
    private static final String HOME = "quorate.home";
    private static final String SIMULATED = """
            measure = "election"
            members = "simulated"
            election-timeout = ["200ms..400ms", "5..10 heartbeats"]
            forks = 2
            trials = 10
            x = "heartbeat"
            """;

    @TempDir
    private Path home;
    private String homeBefore;

    @BeforeEach
    void recordAside() {
        homeBefore = System.setProperty(HOME, home.toString());
    }

    @AfterEach
    void restoreHome() {
        System.getProperties().compute(HOME, (_, _) -> homeBefore);
    }

    private String file(final String text) throws IOException {
        return Files.writeString(home.resolve("paper.toml"), text).toString();
    }

    private static String said(final String... words) {
        final StringWriter said = new StringWriter();
        final PrintWriter out = new PrintWriter(said, true);
        assertEquals(0, new Quorate(out, out).run(words), said::toString);
        return said.toString().replaceAll("\\s+", " ");
    }

    @Test
    void listsMultiplyAndRulesFollowTheHeartbeat() throws IOException {
        final Planned plan = Planned.by("run " + file("""
                \uFEFFmeasure = ["election", "failover", "commits"]\r
                members = "processes"\r
                heartbeat = ["10ms", "30ms"]\r
                check.interval = ["off", "2 heartbeats"]\r
                election-timeout = "5..10 heartbeats + 20ms"\r
                forks = 7\r
                """) + " links=loopback");

        assertEquals(8, BenchmarkCase.distinct(plan.cases()).size());
        assertEquals(List.of("70ms..120ms", "170ms..320ms"),
                plan.parameter("election-timeout").stream().distinct().toList());
        assertEquals(List.of("off", "20ms", "60ms"),
                plan.parameter("check.interval").stream().distinct().toList());
        assertEquals(List.of(7), plan.cases().stream().map(BenchmarkCase::forks).distinct()
                .toList());
    }

    @Test
    void aCellReplacesTheTopAndTypedWordsReplaceBoth() throws IOException {
        final String plan = "run " + file("""
                measure = "failover"
                nodes = 5
                heartbeat = "20ms"
                [[cell]]
                heartbeat = "5ms"
                [[cell]]
                nodes = 3
                """);

        assertEquals(List.of("5ms", "20ms"), Planned.by(plan).parameter("heartbeat"));
        assertEquals(List.of("5", "3"), Planned.by(plan).parameter("nodes"));
        assertEquals(List.of("7", "7"), Planned.by(plan + " nodes=7").parameter("nodes"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "hartbeat = '5ms'      | line 2: there is no key hartbeat; did you mean heartbeat?",
        "heartbeat = 5         | line 2: heartbeat = 5 ",
        "heartbeat = 5ms       | put quotes around a value with a unit",
        "heartbeat = '5ms,9ms' | line 2: heartbeat has a comma in a value; write a list",
        "forks = [2, 3]        | line 2: forks=2,3 is not valid",
        "nodes = []            | line 2: nodes must be a value or a list of values",
        "window = 8            | no selected benchmark has a parameter window",
        "fault = ['pause', 'x'] | fault must be"})
    void aWrongLineIsRefused(final String line, final String reason) throws IOException {
        final String plan = file("measure = 'failover'\n" + line);

        final String said =
                assertThrows(BadInputException.class, () -> Planned.by("run " + plan)).getMessage();

        assertTrue(said.contains(reason), said);
    }

    @Test
    void allCellsOfTheShippedPlansCanRun() {
        Plan.SHIPPED.forEach(name -> assertFalse(
                said("run", name, "--dry-run").matches(".*(impossible|note:).*"), name));
    }

    @Test
    void aDryRunNamesWhatIsImpossibleAndRecordsNothing() throws IOException {
        final String said = said("run", file(SIMULATED), "heartbeat=10ms,300ms", "--dry-run");

        assertTrue(said.contains("200ms..400ms 300ms impossible"), said);
        assertTrue(said.contains("heartbeat = 300ms must be shorter"), said);
        assertTrue(said.contains("3 cells, and 1 impossible: 6 forks to measure"), said);
        assertFalse(Files.exists(home.resolve("results")));
    }

    @Test
    @Tag("ci")
    void anEditedPlanMeasuresOnlyItsNewCellsAndSaysSo() throws IOException {
        said("run", file(SIMULATED + "heartbeat = ['10ms', '40ms']"));
        final List<String> before = medians();

        final String said = said("run", file(SIMULATED + "heartbeat = ['10ms', '20ms', '40ms']"));

        assertTrue(said.contains("5 cells: 4 forks to measure"), said);
        assertTrue(said.contains("4 of 10 forks were added later and were not interleaved"), said);
        assertEquals(4, before.size(), "a rule and a value give one cell twice");
        assertEquals(6, medians().size());
        assertTrue(medians().containsAll(before), medians() + " " + before);
        assertEquals(Files.readString(home.resolve("paper.toml")),
                Files.readString(latest().resolve("plan.toml")));
        assertTrue(said("report", "--format", "latex", "--lines", "election-timeout")
                .contains("{election (ms)\\\\ election-timeout=5..10 heartbeats}"));
        assertTrue(said("run", home.resolve("paper.toml").toString(), "trials=11", "--dry-run")
                .contains("10 forks to measure"));
    }

    @Test
    @Tag("ci")
    void aValueThatWasTriedAloneIsNotMeasuredAgainUnlessAFreshRunCameAfterIt() throws IOException {
        final String plan = file(SIMULATED + "heartbeat = '10ms'");
        said("run", plan);
        said("run", plan, "heartbeat=20ms");

        final String both = said("run", plan, "heartbeat=10ms,20ms");

        assertTrue(both.contains(" 0 forks to measure") && both.contains("added later"), both);
        said("run", plan, "--fresh");
        assertTrue(said("run", plan, "heartbeat=10ms,20ms", "--dry-run")
                .contains("4 forks to measure"));
    }

    @Test
    @Tag("ci")
    void aRunThatWasReportedWhileUnfinishedCanStillBeFinished() throws IOException {
        final String plan = file(SIMULATED + "heartbeat = ['10ms', '40ms']");
        said("run", plan);
        Files.createFile(latest().resolve("INCOMPLETE"));
        Files.delete(latest().resolve("jmh/05.json"));
        assertTrue(said("report", "--format", "latex").matches(".*caption\\{[^}]*INCOMPLETE.*"));

        assertTrue(said("run", plan).contains("1 forks to measure"));
        assertFalse(said("report").contains("INCOMPLETE"));
        said("run", plan, "heartbeat=10ms");
        assertTrue(said("run", plan, "--dry-run").contains(" 0 forks to measure"));
    }

    @Test
    void aSettingOfOneCellIsNotSaidToBeIdleInAnother() throws IOException {
        assertEquals(List.of(), Planned.by("run " + file("""
                [[cell]]
                measure = "election"
                check.interval = "5ms"
                [[cell]]
                measure = "commits"
                """)).notes());
    }

    private Path latest() {
        return RecordedRun.locate(home.resolve("results/runs/latest"));
    }

    private List<String> medians() throws IOException {
        return Files.readAllLines(latest().resolve("results.csv")).stream()
                .filter(row -> row.contains("elect,election,p50,")).toList();
    }
}
