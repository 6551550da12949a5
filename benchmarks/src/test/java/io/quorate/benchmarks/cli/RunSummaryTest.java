package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.input.JmhParamsConverter;
import io.quorate.results.host.Environment;
import io.quorate.results.run.Measure;
import io.quorate.results.run.RunFolder;
import io.quorate.results.run.RunPart;
import io.quorate.results.run.RunPlan;
import io.quorate.results.run.Trial;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class RunSummaryTest {
    private static final String PACKAGE = "io.quorate.benchmarks.";
    private static final Map<String, String> PARAMS =
            Map.of("transport", "aeron-udp", "payload", "32", "window", "64");

    @TempDir
    Path results;
    private RunFolder folder;

    @BeforeEach
    void aRunUnderWay() {
        folder = RunFolder.create(results, new RunPlan("test", List.of(), Map.of(), 42, List.of()),
                new Environment(Map.of()));
        System.setProperty(RunFolder.PROPERTY, folder.path().toString());
    }

    @AfterEach
    void noRunIsUnderWay() {
        System.clearProperty(RunFolder.PROPERTY);
    }

    @Test
    void trialsAreShownByTheQuantilesThatTheyCanSpeakOf() {
        try (RunPart part = RunPart.ofThisJvm()) {
            for (int i = 1; i <= 40; i++) {
                part.record(Trial.of(PACKAGE + "FailoverTimeBenchmark.failover", Map.of(), i, 42)
                        .with(Measure.FAILOVER_NS, i * 1_000_000L)
                        .with(Measure.DETECT_NS, i * 900_000L)
                        .with(Measure.DRAIN_NS, i * 50_000L));
            }
        }

        final List<String> lines = summary();

        assertEquals(List.of("failover", "40", "20.0", "36.0", "-", "40.0"),
                words(lines.get(2)));
        assertTrue(lines.contains("failover by phase, medians in ms: detect 18.0, then drain"
                + " 1.00"), "" + lines);
        assertTrue(lines.contains(
                "-: too few trials for this percentile; p50 needs 5, and p99 needs 299"),
                "" + lines);
    }

    @Test
    void aScenarioThatWasPlayedAgainAndAgainIsShownAsFailoversAre() {
        try (RunPart part = RunPart.ofThisJvm()) {
            for (int i = 1; i <= 40; i++) {
                part.record(Trial.of("scenario.leader-killed", Map.of("nodes", "3"), i, 42)
                        .with(Measure.FAILOVER_NS, i * 1_000_000L)
                        .with(Measure.DETECT_NS, i * 900_000L));
            }
        }

        final List<String> lines = summary();

        assertEquals(List.of("failover", "40", "20.0", "36.0", "-", "40.0"),
                words(lines.get(2)));
        assertTrue(lines.contains("failover by phase, medians in ms: detect 18.0"), "" + lines);
    }

    @Test
    void aMedianStandsBesideThatOfTheModelWhereATimeoutDecides() {
        try (RunPart part = RunPart.ofThisJvm()) {
            for (final String fault : List.of("crash", "transfer")) {
                for (int i = 1; i <= 40; i++) {
                    part.record(Trial.of(PACKAGE + "FailoverTimeBenchmark.failover", Map.of(
                            "electionTimeoutMinMs", "50", "electionTimeoutMaxMs", "100",
                            "heartbeatMs", "10", "rate", "1000000", "fault", fault), i, 42)
                            .with(Measure.FAILOVER_NS, 66_000_000L));
                }
            }
        }

        final List<String> lines = summary();

        assertTrue(lines.get(0).endsWith("residual"), lines.get(0));
        assertEquals("failover fault=crash 40 66.0 66.0 - 66.0 64.9 +1.11",
                String.join(" ", words(lines.get(2))));
        assertEquals("failover fault=transfer 40 66.0 66.0 - 66.0 - -",
                String.join(" ", words(lines.get(3))));
    }

    @Test
    void throughputIsShownWithItsLatencyAndAsAShareOfTheFloor() throws IOException {
        measured("FloorBenchmark.floor", "4000000.0", "CommitThroughputBenchmark.commit",
                "1000000.0");
        latencies("commit");

        final List<String> lines = summary();

        assertEquals("floor 4.00M 100 - - - -", String.join(" ", words(lines.get(2))));
        assertEquals("commit 1.00M 25.0 20.0 us 20.0 us - 20.0 us",
                String.join(" ", words(lines.get(3))));
    }

    @Test
    void severalForksGiveAThroughputAndItsShareOfTheFloorTheirIntervals() throws IOException {
        measured("FloorBenchmark.floor", "4.0e6], [4.4e6], [3.6e6], [4.0e6",
                "CommitThroughputBenchmark.commit", "1.0e6], [1.2e6], [0.9e6], [1.0e6");

        assertEquals("commit 1.02M (0.84M to 1.23M) 25.5 (23.8 to 27.4) - - - -",
                String.join(" ", words(summary().get(3))));
    }

    @Test
    void aTimeWithoutATableOfItsOwnIsShownWithTheIntervalOfItsForks() throws IOException {
        Files.writeString(folder.nextJmhFile(), "[" + time("deployed.StartUpBenchmark.firstPut",
                "'archive': 'on'", "1e3, 1e3], [1.2e3, 1.2e3], [900, 900], [1e3, 1e3", "ms/op")
                + "]");

        assertTrue(String.join(" ", summary()).contains("1.02 (0.84 to 1.23)"));
        assertTrue(new RunSummary(folder.path()).markdown().contains("| 1.02 (0.84 to 1.23) |"));
    }

    @Test
    void readsAreShownWithTheirLatencies() throws IOException {
        measured("ReadHandOffBenchmark.handOff", "9000000.0", "ReadBenchmark.read", "3000000.0");
        latencies("read", "handOff");

        final List<String> lines = summary();

        assertEquals("handOff 9.00M - 20.0 us 20.0 us - 20.0 us",
                String.join(" ", words(lines.get(2))));
        assertEquals("read 3.00M - 20.0 us 20.0 us - 20.0 us",
                String.join(" ", words(lines.get(3))));
    }

    @Test
    void aCommitByANetworkedClientIsAShareOfTheFloorOfFourLegs() throws IOException {
        final String at = "'transport': 'aeron-udp', 'payload': '32', 'window': '1024'";
        Files.writeString(folder.nextJmhFile(), "["
                + result("FloorBenchmark.floor", at + ", 'legs': '2'", "4000000.0") + ","
                + result("FloorBenchmark.floor", at + ", 'legs': '4'", "2000000.0") + ","
                + result("CommitThroughputBenchmark.commit", at + ", 'client': 'network'",
                        "1000000.0") + ","
                + result("CommitThroughputBenchmark.commit", at + ", 'client': 'in-process'",
                        "1000000.0") + "]");

        final List<String> shares = summary().stream().filter(line -> line.contains("commit"))
                .map(line -> String.join(" ", words(line).subList(0, 4))).toList();

        assertEquals(List.of("commit client=in-process 1.00M 25.0",
                "commit client=network 1.00M 50.0"), shares.stream().sorted().toList());
    }

    @Test
    void aGoalIsNotJudgedByTheFirstOfTwoResultsThatFitIt() throws IOException {
        final String at = "'transport': 'aeron-udp', 'payload': '32', 'window': '1024'";
        Files.writeString(folder.nextJmhFile(), "[" + result("FloorBenchmark.floor", at, "4.0")
                + "," + result("CommitThroughputBenchmark.commit", at + ", 'seed': '1'", "1.0")
                + "," + result("CommitThroughputBenchmark.commit", at + ", 'seed': '2'", "3.0")
                + "]");

        assertTrue(summary().toString().contains("No goal applies to these parameters"));
    }

    @Test
    void theTablesOfPeersStandOnAPageAsTheyWerePrinted() throws IOException {
        Files.writeString(folder.path().resolve("peers.txt"), "\npeer  commits/s\n----\n");
        folder.finish();

        assertTrue(new RunSummary(folder.path()).markdown()
                .endsWith("```\npeer  commits/s\n----\n```\n"));
    }

    private static Map<String, String> commitParams(final String durability) {
        return Map.of("transport", "aeron-udp", "payload", "32", "window", "1", "nodes", "3",
                "observers", "0", "threading", "inline", "storage", "mapped", "durability",
                durability);
    }

    private static void latency(final String name, final long nanos,
            final Map<String, String> params) {
        final Histogram latency = new Histogram(3);
        latency.recordValueWithCount(nanos, 1000);
        try (RunPart part = RunPart.ofThisJvm()) {
            part.record(JmhParamsConverter.name(name, params), "", latency);
        }
    }

    private static String time(final String benchmark, final String params, final String score,
            final String unit) {
        return ("{'benchmark': '" + PACKAGE + benchmark + "', 'mode': 'ss', 'params': {" + params
                + "}, 'primaryMetric': {'scoreUnit': '" + unit + "', 'rawData': [[" + score
                + "]]}}").replace('\'', '"');
    }

    private void measured(final String one, final String itsScore, final String other,
            final String otherScore) throws IOException {
        Files.writeString(folder.nextJmhFile(),
                "[" + result(one, itsScore) + "," + result(other, otherScore) + "]");
    }

    /** Of 20 us, all of them. */
    private static void latencies(final String... names) {
        for (final String name : names) {
            latency(name, 20_000, PARAMS);
        }
    }

    private static String result(final String benchmark, final String score) {
        return result(benchmark, "'transport': 'aeron-udp', 'payload': '32', 'window': '64'",
                score);
    }

    private static String result(final String benchmark, final String params,
            final String score) {
        return ("{'benchmark': '" + PACKAGE + benchmark + "', 'mode': 'thrpt', 'params': {"
                + params + "}, 'primaryMetric': {'scoreUnit': 'ops/s', 'rawData': [["
                + score + "]]}}").replace('\'', '"');
    }

    private List<String> summary() {
        folder.finish();
        final StringWriter out = new StringWriter();
        new RunSummary(folder.path()).print(new PrintWriter(out, true));
        return out.toString().lines().filter(line -> !line.isEmpty()).toList();
    }

    private static List<String> words(final String line) {
        return List.of(line.trim().split(" +"));
    }
}
