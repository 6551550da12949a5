package io.quorate.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.benchmarks.process.Host;
import io.quorate.benchmarks.process.ProcessClusterPlan;
import io.quorate.benchmarks.process.TestHosts;
import io.quorate.peers.etcd.EtcdPeer;
import io.quorate.results.Links;
import io.quorate.results.page.HtmlReport;
import io.quorate.results.peers.ComparedSystems;
import io.quorate.results.peers.FailoverTable;
import io.quorate.results.peers.WorkloadTables;
import io.quorate.results.peers.WorkloadTables.Workload;
import io.quorate.results.run.Measure;
import io.quorate.results.run.PeerSeries;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.Trial;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code peers failover}, {@code peers clients} and {@code peers ycsb}. */
class DeployedComparisonTest extends PeersCommandLine {
    @Test
    void eachSystemsTimeoutsFollowFromTheHeartbeatUnlessTheyAreSet() {
        assertEquals(0, run("peers failover --links loopback --heartbeat 100 --timeouts"
                + " --only quorate,zookeeper,aeron-cluster --set zookeeper:syncLimit=2"),
                err.toString());

        assertTrue(out.toString().lines().toList().containsAll(List.of(
                "quorate:election-timeout=1000ms..2000ms", "zookeeper:tickTime=200",
                "zookeeper:syncLimit=2", "zookeeper:initLimit=10",
                "aeron-cluster:aeron.cluster.leader.heartbeat.timeout=1000ms",
                "aeron-cluster:aeron.cluster.election.timeout=200ms")), out.toString());
    }

    @Test
    void theLibrariesSuspectTheirLeaderAfterTheSameTimeout() {
        assertEquals(0, run("peers failover --links loopback --timeouts --only ratis,sofajraft"
                + " --set sofajraft:maxElectionDelayMs=200"), err.toString());

        assertTrue(out.toString().lines().toList().containsAll(List.of(
                "ratis:raft.server.rpc.timeout.min=500ms",
                "ratis:raft.server.rpc.timeout.max=1000ms", "sofajraft:electionTimeoutMs=500",
                "sofajraft:electionHeartbeatFactor=10", "sofajraft:maxElectionDelayMs=200")),
                out.toString());
    }

    @Test
    void validSettingsArePrintedWithANoteOnTheOptionsOfAMeasurement() {
        assertEquals(0, run("peers failover --links loopback --only quorate --timeouts --trials 5"
                + " --set quorate:heartbeat=1s --set quorate:election-timeout=3s..4s"),
                err.toString());

        assertTrue(out.toString().contains("quorate:election-timeout=3s..4s"), out.toString());
        assertTrue(err.toString().contains("note: --trials has no effect with --timeouts"),
                err.toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "peers --forks 2 failover                 | --forks has no effect before \"failover\"",
        "peers failover --only microraft | --only: \"failover\" cannot measure 'microraft'",
        "peers --links hosts-lossy --only ratis-deployed | --links hosts-lossy disturbs only UDP,"
                + " and Apache Ratis uses TCP",
        "peers failover --faults ,                | --faults has no value between its commas",
        "peers --only ,                           | --only has no value between its commas",
        "peers failover --faults fire             | --faults: there is no fault 'fire'",
        "peers failover --timeout 100             | a heartbeat of 50 ms and a timeout of 100",
        "peers failover --timeout 350             | a heartbeat of 50 ms and a timeout of 350",
        "peers failover --set zookeeper:tickTime=1s | --set zookeeper:tickTime=1s: write the value",
        "peers failover --set quorate:heartbeat=20  | --set quorate:heartbeat=20: write the value",
        "peers failover --set etcd:pre-vote=maybe | --set etcd:pre-vote=maybe: the value must be",
        "peers failover --set quorate:heartbeat=0ms | --set quorate:heartbeat=0ms: the value must"
                + " be above zero",
        "peers failover --set quorate:election-timeout=900ms..0ms | --set: quorate cannot start",
        "peers failover --set quorate:heartbeat=2s    | --set: quorate cannot start",
        "peers failover --set quorate:detector=luck   | --set: quorate cannot start",
        "peers failover --set etcd:election-timeout=249 | --set: etcd cannot start",
        "peers failover --set etcd:pre-vote=true --set etcd:pre-vote=false"
                + " | --set etcd:pre-vote=false: another --set",
        "peers ycsb --forks 2147483647            | --forks must be 1 to 100000",
        "peers failover --trials 0                | --trials must be 1 or more",
        "peers failover --set etcd=3              | --set etcd=3 must have the form",
        "peers failover --set etcd:tick=3         | --set etcd:tick=3: etcd has the settings",
        "peers failover --only quorate --set etcd:pre-vote=false | --set etcd:pre-vote=false: this",
        "peers failover --links loopback --faults partition | --faults: links cannot be cut",
        "peers failover --links ssh               | --links ssh needs --hosts",
        "peers ycsb --only aeron-cluster          | --only: \"ycsb\" cannot measure 'aeron-cluster",
        "peers clients --only redis               | --only must name quorate",
        "peers clients --only etcd                | --only: \"clients\" cannot measure 'etcd'",
        "peers clients --seconds 0                | --seconds must be 1 to 60",
        "peers ycsb --workloads D                 | --workloads: there is no workload 'D'",
        "peers ycsb --rates 5                     | --rates must be 100 to 10000000",
        "peers ycsb --durability memory           | --durability must be page-cache or fsync",
        "peers ycsb --hosts a,b                   | each system has 3 nodes, so --hosts must name",
        "peers --hosts a,b,c --only ratis         | ratis runs only on this machine",
        "peers --hosts a,b,c --links loopback     | --links loopback runs all nodes on this",
    })
    void badInputIsRefusedBeforeAnythingStarts(final String typed, final String sentence) {
        assertRefused(typed, sentence);
    }

    /** A fault that had no effect, or only part of one, would end too soon or never. */
    @ParameterizedTest
    @EnumSource(DeployedSystem.class)
    @Tag("long")
    void aSilentFaultLastsAboutATimeoutAtLeast(final DeployedSystem system) {
        assumeInstalled(system);
        assumeTrue(TestHosts.orLoopback(false, new PrintWriter(out)) == Links.HOSTS, out::toString);
        assumeTrue(Host.LOOPBACK.find("nft").isPresent(), "no nft");

        assertEquals(0, run("peers failover --heartbeat 100 --faults pause,partition,one-way-out"
                + " --forks 1 --trials 2 --load-seconds 1 --only " + system.label()),
                out + "\n" + err);

        final List<Trial> trials = latest().run().trials();
        assertEquals(6, trials.size());
        for (final Trial trial : trials) {
            final Duration took = Duration.ofNanos(trial.get(Measure.FAILOVER_NS).orElseThrow());
            assertTrue(took.toMillis() > 700, trial.toString());
            assertTrue(trial.params().get("fault").equals("one-way-out")
                    || took.compareTo(FailoverTable.trialLimit(1_000)) < 0, trial.toString());
        }
        assertTrue(out.toString().matches("(?s).* \\d+ in \\d+ s\n.*"), out.toString());
    }

    @Test
    @Tag("long")
    void aTimeoutThatIsSetReachesTheNodesAndTheRecord() throws IOException {
        assertEquals(0, run("peers failover --only quorate --faults pause --forks 1 --trials 1"
                + " --load-seconds 0 --set quorate:election-timeout=3s..4s"), out + "\n" + err);

        final RecordedRun run = latest().run();
        assertTrue(run.trials().get(0).get(Measure.FAILOVER_NS).orElseThrow() > 2.5e9);
        assertTrue(Files.readString(run.path().resolve(
                "settings/quorate-deployed.default.32B.50-500ms.txt")).contains("3s..4s"));
    }

    @ParameterizedTest
    @EnumSource(names = {"QUORATE", "ETCD", "ZOOKEEPER"})
    @Tag("long")
    void aWorkloadHasLatenciesAtALowRateAndNoneAtAnImpossibleOne(final DeployedSystem system)
            throws IOException {
        assumeInstalled(system);

        assertEquals(0, run("peers ycsb --workloads A --forks 1 --records 500 --clients 4"
                + " --seconds 5 --rates 200,10000000 --only " + system.label()), out + "\n" + err);

        final List<String> rows =
                new WorkloadTables(latest()).latencies(Workload.A).toString().lines().toList();
        assertFalse(rows.get(rows.size() - 2).contains("overloaded"), rows.toString());
        assertTrue(rows.getLast().contains("overloaded"), rows.toString());
        assertEquals(system != DeployedSystem.QUORATE,
                latest().version(system.kind().label()).isPresent());
        try (Stream<Path> files = Files.list(latest().run().path().resolve("settings"))) {
            final String settings = Files.readString(files.findFirst().orElseThrow());
            assertTrue(system == DeployedSystem.ETCD || ProcessClusterPlan
                    .hugePageFlags(Host.LOOPBACK).stream().allMatch(settings::contains), settings);
        }
    }

    @Test
    @Tag("long")
    void redisIsTheFloorOfAWorkloadAndSyncsLikeTheOthers() throws IOException {
        assumeTrue(RedisServer.hindrance().isEmpty(), "no Redis");
        assertEquals(0, run("peers ycsb --only redis --workloads A --forks 1 --records 500"
                + " --seconds 1 --rates 1000 --durability fsync"), out + "\n" + err);

        assertEquals(1, latest().scores(PeerSeries.SUSTAINED, Map.of()).count());
        assertTrue(Files.readString(latest().run().path().resolve(
                "settings/redis.reads.1000B.50-5000ms.txt")).contains("--appendonly yes"));
    }

    @Test
    @Tag("long")
    void independentClientsGetARatioToRedisAndToTheBareDisk() throws IOException {
        assumeTrue(RedisServer.hindrance().isEmpty(), "no Redis");
        assertEquals(0, run("peers clients --only quorate,redis --forks 1 --seconds 1"
                + " --durability fsync"), out + "\n" + err);

        final List<String> compared = out.toString().lines()
                .filter(line -> line.matches(".*\\d(/s| us) .*\\d(/s| us) +[\\d.]+")).toList();
        assertEquals(9, compared.size(), out::toString);
        final HtmlReport report = new HtmlReport(List.of(latest().run()));
        report.write(report.place());
        assertTrue(Files.readString(report.place()).contains("is the floor without replication"));
    }

    private static void assumeInstalled(final DeployedSystem system) {
        assumeTrue(system != DeployedSystem.ETCD || EtcdPeer.isInstalled(Host.LOOPBACK), "no etcd");
    }

    private ComparedSystems latest() {
        return new ComparedSystems(RecordedRun.open(home.resolve("results/runs/latest")));
    }
}
