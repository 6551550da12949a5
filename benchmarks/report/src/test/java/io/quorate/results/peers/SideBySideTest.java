package io.quorate.results.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.results.TextTable;
import io.quorate.results.host.Environment;
import io.quorate.results.page.HtmlReport;
import io.quorate.results.peers.WorkloadTables.Workload;
import io.quorate.results.run.Measure;
import io.quorate.results.run.PeerSeries;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RunFolder;
import io.quorate.results.run.RunPart;
import io.quorate.results.run.RunPlan;
import io.quorate.results.run.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tables of {@code peers failover} and {@code peers ycsb}, from runs that are made up. */
@Tag("ci")
class SideBySideTest {
    private static final int GAVE_UP_MS = 10_001;

    @TempDir
    Path results;

    private RunFolder run;
    private int forks;

    private void begin(final String name, final Map<String, String> settings) {
        run = RunFolder.create(results, new RunPlan(name, List.of("peers", name), settings, 42,
                List.of()), Environment.capture(results));
    }

    private ComparedSystems finish(final List<Map<String, String>> failed) {
        run.finish();
        return new ComparedSystems(RecordedRun.open(run.path()), failed);
    }

    private void fork(final String fault, final int... millis) {
        try (RunPart part = RunPart.in(run.path(), ++forks, forks)) {
            for (int i = 0; i < millis.length; i++) {
                part.record(Trial.of(PeerSeries.FAILOVER, Map.of("peer", "etcd", "fault", fault,
                        "electionTimeoutMs", "500"), i, 1)
                        .with(Measure.FAILOVER_NS, millis[i] * 1_000_000L));
            }
        }
    }

    private static List<String> cells(final TextTable table, final int row) {
        return List.of(table.markdown().lines().toList().get(row + 2).split(" ?\\| ?", -1)).stream()
                .filter(cell -> !cell.isEmpty()).toList();
    }

    @ParameterizedTest
    @CsvSource({"fsync, tmpfs, 0", "fsync, ext4, 1", "page-cache, tmpfs, 1"})
    void aRunThatSyncedToMemoryOnOneHostHasAWarningAndStandsForNoSystem(final String durability,
            final String fileSystem, final int standing) {
        final Environment host = new Environment(Map.of("host", Map.of("name", "alpha"),
                "log_directory", Map.of("file_system", fileSystem)));
        run = RunFolder.create(results, new RunPlan("peers", List.of("peers"),
                Map.of("durability", durability, "links", "ssh"), 42, List.of()),
                Environment.capture(results).withHosts(List.of(host)));
        final RecordedRun recorded = finish(List.of()).run();

        assertEquals(standing == 1, new ComparedSystems(recorded).isFair());
        assertEquals(standing == 0, recorded.syncWarning().orElse("").contains("--hosts-dir"));
    }

    @ParameterizedTest
    @CsvSource({"boot-1, 1", "boot-2, 0"})
    void twoHostsOnOneKernelGetAWarning(final String secondBoot, final int warnings) {
        run = RunFolder.create(results, new RunPlan("peers", List.of("peers"), Map.of(), 42,
                List.of()), Environment.capture(results).withHosts(Stream.of("boot-1", secondBoot)
                        .map(boot -> new Environment(Map.of("host", Map.of("boot_id", boot))))
                        .toList()));

        assertEquals(warnings, finish(List.of()).run().warnings().stream()
                .filter(warning -> warning.contains("not separate machines")).count());
    }

    @Test
    void aTrialWithoutAFailoverIsReportedAndNeverBecomesAMedian() throws IOException {
        begin(FailoverTable.RUN, Map.of("peers", "etcd", "faults", "pause,one-way-out,kill9"));
        fork("pause", 600, 700, GAVE_UP_MS);
        fork("pause", 600, 700, 800);
        fork("one-way-out", 900, GAVE_UP_MS, GAVE_UP_MS);
        fork("one-way-out", 900, 900, 900);
        fork("kill9", 1, 2, 3, 4, 5, 6);
        for (int fork = 0; fork < 2; fork++) {
            Files.writeString(run.jmhFile(fork), """
                    [{"benchmark": "load", "mode": "thrpt", "params": {"peer": "etcd"},
                      "primaryMetric": {"scoreUnit": "ops/s", "rawData": [[9]]}, "secondaryMetrics":
                      {"elections.needless": {"score": 2}, "elections.seconds": {"score": 15}}}]
                    """);
        }
        final FailoverTable table =
                new FailoverTable(finish(List.of(Map.of("peer", "etcd", "fault", "kill9"))));

        assertEquals(List.of("etcd", "700 (700 to 700)", "none in 2 of 6", "ERROR", "4 in 30 s"),
                cells(table.medians(), 0));
        assertEquals(List.of("etcd", "over 10 s", "over 10 s", "ERROR"), cells(table.longest(), 0));
        assertTrue(table.notes().get(0).startsWith("etcd, paused: 1 of 6 trials had no failover"),
                table.notes().toString());
    }

    @Test
    void aRateThatOneForkHasMissedShowsNoLatencyOfTheOthers() throws IOException {
        begin(WorkloadTables.RUN, Map.of("peers", "etcd", "workloads", "C", "rates", "100,200"));
        Files.writeString(run.jmhFile(0), """
                [{"benchmark": "%s", "mode": "thrpt", "params": {"peer": "etcd", "workload": "C"},
                  "primaryMetric": {"scoreUnit": "ops/s", "rawData": [[150], [250]]},
                  "secondaryMetrics": {"missed.100": {"score": 0}, "missed.200": {"score": 0.5},
                    "noise.compilers": {"score": 0.3}}}]
                """.formatted(WorkloadTables.BENCHMARK));
        reads(100, 200);
        reads(100, 200);
        final WorkloadTables tables = new WorkloadTables(finish(List.of()));

        assertEquals(List.of("100", "etcd", "2.00 (2.00 to 2.00)", "2.00 (2.00 to 2.00)"),
                cells(tables.latencies(Workload.C), 0));
        assertEquals(List.of("200", "etcd", "overloaded", "overloaded"),
                cells(tables.latencies(Workload.C), 1));
        assertEquals(1, tables.systems().run().series().stream()
                .filter(series -> series.params().containsKey("rate")).count());
        assertEquals(1,
                WorkloadPlot.of(tables, Workload.C).panels().get(0).curves().get("etcd").size());
        assertEquals(List.of("In some measurements of throughput, the JIT compilers of the nodes"
                + " and the client took more than 10 % of a processor: etcd 1 of 1."),
                tables.notes());
    }

    @ParameterizedTest
    @CsvSource({"hosts, '', true", "ssh, '', true", "loopback, '', false",
        "hosts, quorate:heartbeat=1ms, false"})
    void aRunWithOtherTimeoutsOrLinksDoesNotStandForTheSystems(final String links,
            final String replaced, final boolean isFair) {
        begin(FailoverTable.RUN, Map.of("links", links, ComparedSystems.REPLACED, replaced));

        assertEquals(isFair, finish(List.of()).isFair());
    }

    @Test
    void aForkThatSustainsNoRateCountsAsTheLowestRateAndIsNamed() throws IOException {
        begin(WorkloadTables.RUN, Map.of("peers", "quorate-deployed,etcd", "workloads", "C"));
        sustained(0, "quorate-deployed", 2_000);
        sustained(1, "etcd", 500);
        sustained(2, "etcd", 0);
        sustained(3, "quorate-deployed", 2_000);
        reads(100);
        final WorkloadTables tables = new WorkloadTables(finish(List.of()));

        assertEquals(List.of("C, 100 % reads", "etcd", "500 (500 to 500)",
                "0.250 (0.250 to 0.250)", "30"), cells(tables.sustained(), 1));
        assertEquals(List.of("etcd, workload C: 1 of 2 forks sustained no rate, and are counted as"
                + " 500 a second."), tables.notes());
    }

    @Test
    void theReportOfWorkloadsHasTheirSustainedRatesAndEachRate()
            throws IOException {
        begin(WorkloadTables.RUN, Map.of("peers", "quorate-deployed,etcd,redis", "workloads", "C",
                "rates", "200,1000"));
        sustained(0, "quorate-deployed", 2_000);
        sustained(1, "etcd", 1_000);
        sustained(2, "redis", 8_000);
        reads(200, 1000);
        final RecordedRun recorded = finish(List.of()).run();
        final HtmlReport report = new HtmlReport(List.of(recorded));
        report.write(report.place());

        assertTrue(Files.readString(report.place()).contains("sustained rate"));
        assertEquals(List.of("200", "1000"), recorded.series().stream()
                .flatMap(series -> Stream.ofNullable(series.params().get("rate"))).toList());
    }

    private void sustained(final int fork, final String peer, final int rate) throws IOException {
        Files.writeString(run.jmhFile(fork), """
                [{"benchmark": "%s", "mode": "thrpt", "params": {"peer": "%s", "workload": "C"},
                  "primaryMetric": {"scoreUnit": "ops/s", "rawData": [[9000]]}, "secondaryMetrics":
                  {"sustained": {"score": %d}, "sustained.generator": {"score": 0.3}}}]
                """.formatted(WorkloadTables.BENCHMARK, peer, rate));
    }

    private void reads(final int... rates) {
        final Histogram latencies = new Histogram(3);
        latencies.recordValueWithCount(2_000_000, 500);
        latencies.setStartTimeStamp(1);
        latencies.setEndTimeStamp(2);
        try (RunPart part = RunPart.in(run.path(), ++forks, forks)) {
            for (final int rate : rates) {
                part.record("ycsb-read_peer=etcd_rate=" + rate + "_workload=C", "", latencies);
            }
        }
    }
}
