package io.quorate.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RunFolder;
import io.quorate.results.run.Runs;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportOverviewTest {
    /** Two runs, as the release 7da6097a had them. */
    private static final Path EARLIER_RUNS = Path.of("src/test/resources/earlier-runs.zip");

    @TempDir
    private Path results;

    private static ReportOverview overview(final Path... runs) {
        return new ReportOverview(Stream.of(runs).map(RecordedRun::open).toList());
    }

    private static List<String> rows(final ReportOverview overview) {
        return overview.charts().get(0).data().get("table").toString().lines().toList();
    }

    @Test
    void systemsStandSideBySideAtEachWorkloadInTheirFastestLayout() {
        final Runs runs = new Runs(results);
        final RunFolder run = runs.start("peers");
        for (final String window : List.of("1", "64")) {
            runs.throughput(run, Map.of("peer", "aeron-cluster", "layout", "a", "window", window),
                    1, 100);
            runs.throughput(run, Map.of("peer", "aeron-cluster", "layout", "b", "window", window),
                    5, 200);
            runs.throughput(run, Map.of("peer", "etcd", "window", window), 5, 50);
            runs.throughput(run, Map.of("peer", "quorate", "window", window), 5, 500);
        }
        run.finish();
        final ReportOverview overview = overview(run.path());

        assertEquals(
                List.of("quorate", "aeron-cluster", "etcd", "quorate", "aeron-cluster", "etcd"),
                rows(overview).stream().map(row -> row.split("\t", -1)[1]).toList());
        assertTrue(overview.answer().get(1).matches("CommitThroughput.commit throughput window=64:"
                + " quorate is 2.[45]\\d+ \\(2.[45]\\d+ to 2.5\\d+\\) times as fast as"
                + " aeron-cluster."),
                overview.answer().toString());
    }

    @Test
    void systemsAreComparedFaultByFault() {
        final Runs runs = new Runs(results);
        final RunFolder run = runs.start("failover");
        runs.failovers(run, Map.of("peer", "quorate", "fault", "kill9"), 3, 5, 10);
        runs.failovers(run, Map.of("peer", "quorate", "fault", "pause"), 3, 5, 900);
        runs.failovers(run, Map.of("peer", "etcd", "fault", "kill9"), 3, 5, 700);
        runs.failovers(run, Map.of("peer", "etcd", "fault", "pause"), 3, 5, 600);
        run.finish();

        assertEquals(List.of("kill9", "kill9", "pause", "pause"),
                rows(overview(run.path())).stream()
                        .map(row -> row.replaceFirst(".*fault=(\\w+).*", "$1")).toList());
    }

    @Test
    void aSideIsNamedByItsCheckIntervalAndNotByTheTimeoutThatFollowsIt() {
        final Runs runs = new Runs(results);
        final RunFolder run = runs.start("run");
        runs.failovers(run, Map.of("check.interval", "5ms", "check.timeout", "6ms"), 3, 5, 40);
        runs.failovers(run, Map.of("check.interval", "9ms", "check.timeout", "10ms"), 3, 5, 60);
        run.finish();

        assertEquals(List.of("check.interval=5ms", "check.interval=9ms"),
                rows(overview(run.path())).stream().map(row -> row.split("\t", -1)[1]).toList());
    }

    @Test
    void twoRunsOpenWithTheVerdictOfTheirComparison() {
        final Runs runs = new Runs(results);
        final ReportOverview overview =
                overview(runs.failoverRun("slow", 50, 160), runs.failoverRun("fast", 10, 40));

        assertEquals("A is slow, and B is fast.", overview.answer().get(0));
        assertTrue(overview.answer().get(1).matches("B's failover takes 0.2[45].*B is faster."),
                overview.answer().toString());
        assertEquals(2, rows(overview).size());
    }

    @Test
    void anExperimentOpensWithTheEffectOfTheHeartbeatUnderOneDetector() throws IOException {
        assertEquals("ElectionLatency.elect election: detector=election-timeout heartbeat=5ms"
                + " takes 0.130 (0.105 to 0.160) times as long as"
                + " detector=election-timeout heartbeat=40ms.",
                overview(earlierRun("20261228T132118Z_experiment_8ee5112_vm")).answer()
                        .get(0));
    }

    @Test
    void singleForksAreSaidToHaveNoInterval() {
        final Runs runs = new Runs(results);
        final RunFolder run = runs.start("run");
        runs.failovers(run, Runs.params(10), 1, 25, 40);
        runs.failovers(run, Runs.params(50), 1, 25, 160);
        run.finish();

        assertTrue(overview(run.path()).answer().get(0)
                .endsWith("times as long as heartbeat=50ms; an interval needs more forks."));
    }

    private Path earlierRun(final String name) throws IOException {
        try (FileSystem archive = FileSystems.newFileSystem(EARLIER_RUNS);
                Stream<Path> files = Files.walk(archive.getPath(name))) {
            for (final Path file : files.toList()) {
                Files.copy(file, results.resolve(file.toString()));
            }
        }
        return results.resolve(name);
    }

    @Test
    void aRunOfPeersOpensWithTheRatioThatItPrinted() throws IOException {
        final Path run = earlierRun("20261226T095847Z_peers_447a2d3_vm");

        assertTrue(Files.readString(run.resolve("peers.txt")).contains("4.48 .. 6.62"));
        assertEquals("PeerCommits.commit throughput payload=32 window=1024: quorate-deployed is"
                + " 5.4 (4.5 to 6.6) times as fast as aeron-cluster-deployed.",
                overview(run).answer().get(2));
    }

    @Test
    void systemsWithSeveralGroupsAreComparedAtTheSameNumberOfThem() {
        final Runs runs = new Runs(results);
        final RunFolder run = runs.start("peers");
        for (final int groups : new int[] {1, 3}) {
            final String layout = Integer.toString(groups);
            runs.throughput(run, Map.of("peer", "quorate", "layout", layout), 5, 450 * groups);
            runs.throughput(run, Map.of("peer", "other", "layout", layout), 5, 300.0 / groups);
        }
        run.finish();
        final String answer = overview(run.path()).answer().toString();

        assertTrue(answer.contains("groups=1: quorate is 1.")
                && answer.contains("groups=3: quorate is 13."), answer);
    }
}
