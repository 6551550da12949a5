package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParameterRangesTest {
    private static List<String> refusals(final String typed) {
        return Planned.asTyped(typed.split(" ", -1)).stream()
                .flatMap(each -> BenchmarkCatalogue.whyNot(each).stream()).toList();
    }

    @Test
    void everyBenchmarkCanRunAtItsDefaults() {
        assertEquals(List.of(), refusals("-e Remote"));
    }

    @Test
    void everyParameterInForceButSeedAndClusterRefusesMinusOne() {
        for (final BenchmarkCase each : Planned.asTyped("-e", "RemoteReads", "-p", "cluster=any")) {
            for (final String key : each.params().keySet().stream().filter(name -> GivenParameters
                    .whyLeftOut(each.benchmark(), name, List.of("-1")).isEmpty()).toList()) {
                final BenchmarkCase wrong = key.equals("check.interval")
                        ? each.with("detector", "leader-check") : each;
                assertEquals(!key.matches("seed|cluster"),
                        BenchmarkCatalogue.whyNot(wrong.with(key, "-1")).isPresent(),
                        each.title() + " " + key);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "DeployedCommits -p payload=0; payload=0 is not valid for DeployedCommits.commit:"
                + " it must be 8",
        "DeployedCommits -p window=0; it must be 1 to 1024",
        "DeployedCommits -p nodes=0; it must be 1 to 31",
        "DeployedCommits -p links=hosts-lossy; links must be hosts, loopback, loopback-64k or ssh",
        "DeployedFailover -p nodes=2; has no majority",
        "DeployedCommits -p links=ssh -p network=one-rack; leave out --hosts",
        "DeployedFailover -p links=loopback -p network=n:a@b:1000/0/0:0/0/0; move the client",
        "ShardsFailover -p shards=4; a multiple of 3",
        "StartUp -p archive=false; archive must be on or off",
        "CommitThroughput -p client=network -p window=2048; it must be 1 to 1024",
        "CommitThroughput -p round-trip=1s; plus round-trip=1000ms",
        "FailoverTime -p rate=300000; it must be 1 to 100000",
        "Producers -p window=4; producers=8 is not valid for",
        "ReadBenchmark -p nodes=1; 2 or more for member=follower",
        "SnapshotBenchmark -p nodes=2; nodes=2 has no majority once a member is down",
        "RemoteReads -p cluster=any -p level=fresh; level must be",
        "LogSync -p storage=memory; storage must be mapped or chronicle",
        "CoreStep -p batch=100; batch must be 1, 2, 4, 8, 16, 32 or 64"})
    void whatCannotRunIsRefusedWithItsReason(final String typed, final String reason) {
        final String refusal = refusals(typed).get(0);

        assertTrue(refusal.contains(reason), refusal);
    }
}
