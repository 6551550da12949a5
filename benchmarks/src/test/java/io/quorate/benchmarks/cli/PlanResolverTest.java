package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.server.cli.BadInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the words of a command mean for the members. */
class PlanResolverTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"FailoverTime", "DeployedFailover -p links=loopback",
        "CommitThroughput -p window=64", "ShardsBenchmark -p shards=3"})
    void heartbeatsAndCheckIntervalsMultiplyAndSelectTheDetector(final String benchmark) {
        final Planned plan =
                Planned.by("run " + benchmark
                        + " -p heartbeat=10ms,50ms -p check.interval=500us,1s");

        assertEquals(List.of("10ms", "50ms", "10ms", "50ms"), plan.setting("heartbeat"));
        assertEquals(List.of("500us", "500us", "1s", "1s"), plan.setting("check.interval"));
        assertEquals(Set.of("leader-check"), Set.copyOf(plan.setting("detector")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "FailoverTime heartbeat=5ms; failover -p heartbeat=5000us",
        "failover check.interval=0; failover check.interval=off check.timeout=5ms",
        "failover heartbeat=20ms election-timeout=5..10heartbeats;"
                + " failover heartbeat=20ms election-timeout=100ms..200ms",
        "election --config raft-fast election-timeout=1s..2s;"
                + " election heartbeat=10ms election-timeout=1000ms..2000ms"})
    void twoSpellingsPlanAndRecordTheSameCase(final String one, final String other) {
        assertEquals(Planned.by("run " + one).cases().get(0).id(),
                Planned.by("run " + other).cases().get(0).id());
    }

    @Test
    void theEndsOfEachTimeoutStayTogether() {
        assertEquals(List.of("50ms..100ms", "200ms..400ms"),
                Planned.by("run election heartbeat=5ms election-timeout=50ms..100ms,200ms..400ms")
                        .setting("election-timeout"));
    }

    @Test
    void independentClientsNeedNoCaseForEachWindow() {
        final String run = "run DeployedCommits -p links=loopback -p clients=50,500";
        assertEquals(List.of("1", "1"), Planned.by(run).parameter("window"));
        assertEquals(List.of("4"),
                Planned.by(run.replace("50,500", "00 -p window=4")).parameter("window"));
        assertEquals(List.of("window has no effect in DeployedCommits.commit with clients=50, which"
                + " connect by TCP and have one request each"),
                Planned.by(run.replace(",500", " -p window=64")).notes().stream()
                        .filter(note -> note.startsWith("window")).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "run DeployedCommits -p links=loopback -p clients=5 -p security=required; have no keys"})
    void whatWouldNotBeMeasuredAsTypedIsRefused(final String typed, final String reason) {
        final String said = assertThrows(RuntimeException.class, () -> Planned.by(typed))
                .getMessage();
        assertTrue(said.contains(reason), said);
    }

    @Test
    void windowStaysTheClientsAndTheMembersHasAPrefix() {
        final Planned plan = Planned.by("run CommitThroughput -p window=8 -p member.window=32");

        assertEquals(List.of("8"), plan.parameter("window"));
        assertEquals(List.of("32"), plan.setting("window"));
        assertTrue(plan.cases().get(0).paramsOfJmh().get("settings").contains("member.window=32"));
    }

    @Test
    void aTimeoutIsNeverRaisedToFitAHeartbeat() {
        assertEquals(List.of("500ms..1s", "500ms..1s"),
                Planned.by("run failover heartbeat=10ms,400ms").setting("election-timeout"));
        assertThrows(BadInputException.class, () -> Planned.by("run failover heartbeat=10ms,1s"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "run DeployedFailover; kill9",
        "run DeployedFailover -p idle=yield; kill9",
        "run DeployedFailover -p heartbeat=10ms; pause",
        "run DeployedFailover -p heartbeat=10ms -p fault=kill9; kill9",
        "compare nodes=3 check.interval=5ms --benchmark DeployedFailover; pause"})
    void anIntervalSelectsTheSilentFaultOnAllSides(final String typed, final String fault) {
        assertEquals(Set.of(fault),
                Set.copyOf(Planned.by(typed + " -p links=loopback").parameter("fault")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "run FailoverTime -p heartbeat=10; heartbeat = 10 ",
        "run FailoverTime -p hartbeat=10ms; did you mean heartbeat?",
        "run FailoverTime -p window=8; did you mean member.window?",
        "run failover heartbeat=5ms -p heartbeat=6ms; heartbeat is given twice",
        "run failover election-timeout=150-300ms; write 150ms..300ms",
        "run failover members=5; their number is nodes",
        "run failover members=simulated; cannot be measured with members=simulated",
        "run failover --heartbeat 10ms; write -p heartbeat=VALUE",
        "run failover x=hartbeat; x and lines name hartbeat",
        "run FailoverTme; did you mean FailoverTime?",
        "run FailoverTime -p heartbeat=50ms -p election-timeout=40ms..80ms; must be shorter",
        "run FailoverTime -p detector=no.such.Detector; is not on the class path",
        "run FailoverTime -p max-command=16B; at most max-command",
        "run Restart -p links=loopback -p transport.aeron.mtu=100B; must be a multiple of 32B",
        "run Crc -p heartbeat=5ms; no selected benchmark has a parameter heartbeat",
        "compare heartbeat=5ms heartbeat=9ms --benchmark Crc; has a parameter heartbeat",
        "compare security=off security=required; only members that are processes",
        "compare heartbeat=5ms heartbeat=9ms -p heartbeat=7ms; would replace",
        "compare storage=memory,durability=memory nodes=5 --benchmark DeployedCommits"
                + " -p links=loopback; a process needs a directory",
        "compare jvm= jvm=UseZGC; is not a JVM flag"})
    void whatCannotWorkOrWouldMisleadIsRefused(final String typed, final String reason) {
        final String said =
                assertThrows(BadInputException.class, () -> Planned.by(typed)).getMessage();

        assertTrue(said.contains(reason), said);
    }

    @Test
    void aMembersFileRunsAsProcessesWithAMembersDefaults() throws IOException {
        final Path tuned = Files.writeString(folder.resolve("tuned.properties"), """
                \uFEFFheartbeat = 10ms   # fast\r
                detector = any(phi, leader-check)\r
                window = 64\r
                """);

        final Planned plan = Planned.by(
                "compare ../examples/cluster-1.properties " + tuned + " -p links=loopback");

        assertEquals(List.of("pause", "", "pause", ""), plan.parameter("fault"));
        assertEquals(List.of("50ms", "50ms", "10ms", "10ms"), plan.setting("heartbeat"));
        assertEquals(List.of("", "", "10s", "10s"), plan.setting("check.timeout"));
        assertEquals(List.of("", "", "64", "64"), plan.setting("window"));
        assertEquals(List.of("tcp"),
                Planned.by("run FailoverTime --config " + tuned).setting("detector.link"));
        assertTrue(plan.notes().toString().contains("leaves out cluster.id"),
                plan.notes()::toString);
    }

    @Test
    void aMembersFileKeepsItsMeaningWhateverItsIdsAndItsStorage() throws IOException {
        final Path file = Files.writeString(folder.resolve("a.properties"), """
                member.9 = a:1
                member.10 = b:1
                member.30 = c:1
                member.40 = d:1 observer
                priority.10 = 5
                storage = memory
                """);

        final Planned plan = Planned.by("run CommitThroughput -p window=1 --config " + file);

        assertEquals(List.of("5"), plan.setting("priority.2"));
        assertEquals(List.of("memory"), plan.setting("durability"));
        assertEquals(List.of("1"), plan.parameter("observers"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"run election -p detector=phi,any(phi,rtt)",
        "compare detector=phi detector=any(phi,rtt),nodes=5 --benchmark election"})
    void theCommaInsideACombinedDetectorSeparatesNothing(final String typed) {
        assertEquals(List.of("phi", "any(phi+rtt)"), Planned.by(typed).setting("detector"));
    }

    @Test
    void aRunRecordsTheThreadingAndTheDatagramsThatItsSettingsChoose() {
        final Map<String, String> recorded = BenchmarkCatalogue.common(BenchmarkCase.params(
                Planned.by("run DeployedCommits -p links=loopback --config driver-thread"
                        + " -p transport.aeron.mtu=8KiB").cases()));

        assertEquals(List.of("shared", "8192"),
                List.of(recorded.get("driver_threading"), recorded.get("datagram_bytes")));
    }

    @Test
    void aWrongLineOfAMembersFileIsNamed() throws IOException {
        final Path file = Files.writeString(folder.resolve("a.properties"), "\nheartbeat = 1h0\n");

        final String said = assertThrows(BadInputException.class,
                () -> Planned.by("compare " + file + " " + file)).getMessage();

        assertTrue(said.startsWith(file + ": line 2: heartbeat"), said);
    }

    @Test
    void aProfileOfAllocationsBeginsAfterTheClustersStart() {
        assertEquals(1, Planned.by("run FailoverTime -prof gc").cases().get(0).warmups());
        assertEquals(0, Planned.by("run FailoverTime").cases().get(0).warmups());
    }

    @Test
    void theEstimateOfAForkIncludesTheTimeOfItsDetector() {
        assertTrue(Planned.by("run FailoverTime --config es-default -i 10").cases().get(0)
                .seconds() > 330);
    }
}
