package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.input.MemberSettings;
import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.RigConfig;
import io.quorate.node.IngressConfig;
import io.quorate.results.run.Parameters;
import io.quorate.results.run.Quantity;
import io.quorate.server.cli.BadInputException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openjdk.jmh.runner.BenchmarkListEntry;

/** Each of a member's settings reaches the members of a benchmark, or is refused with a reason. */
class EverySettingTest {
    /** No default has these values, and no two numbers are equal. */
    private static final Map<String, String> VALUES = Parameters.parse("""
            cluster.id=2 member.id=1 member.1=a:1 priority.1=77 directory=x bootstrap=true join=true
            shards=3 heartbeat=41ms election-timeout=4100ms..4300ms
            detector=any(leader-check+phi+rtt) detector.link=tcp
            detector.link-unshare=false check.interval=43ms check.timeout=4700ms check.retries=53
            phi.threshold=13 phi.pause=5900ms rtt.losses=61 election=back-off election.initial=67ms
            election.back-off=71ms election.max=7300ms election.duration=79ms promise=830ms lease=89
            lease.trust-clock=true read.staleness=970ms priority.hold=1010ms storage=mapped
            durability=fsync segment=8MiB transport=aeron-udp transport.listen=a
            transport.tcp.port-offset=1003 transport.tcp.listen=a transport.tcp.max-clients=107
            transport.tcp.connect=a:1 transport.client=tcp security=required
            security.clients=accepted security.key=x security.keys=x threading=thread-per-node
            idle=yield
            member.window=8192 window-bytes=109KiB max-uncommitted=11300 max-command=127KiB
            max-reply=131KiB max-state=37MiB breaker.in-flight=137MiB breaker.uncommitted=139MiB
            breaker.backlog=149MiB breaker.total=151MiB breaker.heap=97 writes=redirect
            session.max=15700 session.timeout=163s session.window=1670 session.replies=173KiB
            locks.max-timeout=179s snapshot.entries=181000 snapshot.bytes=191MiB
            snapshot.interval=193s snapshot.keep=19700 hold-entries=5 health.disk=199s
            health.probe=211s health.apply=223s health.loop=227s health.quiet=229s
            health.stand-after=233 health.divergence=alert metrics.address=a:1 member.seed=1
            repair=false""");
    private static final long TIMEOUT_MAX_NS = 4_300_000_000L;
    private static final String IN_ONE_JVM = "CommitThroughput -p window=1";
    private static final String AS_PROCESSES = "DeployedCommits -p window=1 -p links=loopback";

    static Stream<String> names() {
        return MemberSettings.names().stream().map(name -> name.replace(".N", ".1"));
    }

    /** Returns the names that the benchmark takes; fails if it refuses one without a reason. */
    private static List<String> taken(final String benchmark) {
        final BenchmarkListEntry entry =
                Planned.asTyped(benchmark.split(" ", -1)).get(0).benchmark();
        return names().filter(name -> {
            assertTrue(VALUES.containsKey(name), name + " needs a value in this test");
            try {
                GivenParameters.requireTaken(List.of(entry), name, List.of(VALUES.get(name)));
                return true;
            } catch (final BadInputException refusal) {
                assertTrue(refusal.getMessage().matches(".* cannot be set in .*, because .{20,}"),
                        refusal.getMessage());
                return false;
            }
        }).toList();
    }

    private static BenchmarkCase withAll(final String benchmark) {
        return Planned.by("run " + benchmark + taken(benchmark).stream()
                .map(name -> " -p " + name + "=" + VALUES.get(name)).collect(Collectors.joining()))
                .cases().get(0);
    }

    @Test
    void onlyTheSettingsThatIdentifyOneMemberAreRefusedEverywhere() {
        assertEquals(
                List.of("cluster.id", "member.id", "member.1", "directory", "bootstrap", "join",
                        "shards", "transport.listen", "transport.tcp.listen",
                        "transport.tcp.connect",
                        "security.key", "security.keys", "hold-entries", "metrics.address",
                        "member.seed"),
                names().filter(Predicate.not(taken(AS_PROCESSES)::contains)).toList());
    }

    /** {@link EveryParameterTest} shows the same for the settings that are words. */
    @Test
    @Tag("ci")
    void eachNumberIsInTheNodesOfARig() {
        final BenchmarkCase all = withAll(IN_ONE_JVM);
        try (ClusterRig rig = ClusterRig.launch(RigConfig.of(all.params()))) {
            final ObjectGraph node = new ObjectGraph(List.of(rig.members().get(0).node()));
            final Set<Long> numbers = node.instancesOf("Number")
                    .map(number -> ((Number) number).longValue())
                    .collect(Collectors.toCollection(HashSet::new));
            numbers.addAll(numbers.stream().filter(ns -> ns % TIMEOUT_MAX_NS == 0)
                    .map(ns -> ns / TIMEOUT_MAX_NS).toList());       // one counts in timeouts

            assertEquals(0, node.instancesOf("NodeConfig").count(), "it would prove nothing");
            assertEquals(List.of(), taken(IN_ONE_JVM).stream().filter(name -> Quantity
                    .of(VALUES.get(name)).filter(value -> !isAmong(value, numbers)).isPresent())
                    .toList());
            assertEquals(List.of(false), node.instancesOf("IngressConfig")
                    .map(each -> ((IngressConfig) each).isForwarding()).distinct().toList());
        }
    }

    private static boolean isAmong(final Quantity value, final Set<Long> numbers) {
        return numbers.contains(value.amount().longValue()) || value.unit().equals("ms")
                && numbers.contains(value.amount().longValue() * 1_000_000);
    }

    @Test
    @Tag("ci")
    void eachIsInTheFileOfMembersThatStart() throws Exception {
        final BenchmarkCase all = withAll(AS_PROCESSES);
        try (PreparedBenchmark running =
                new PreparedBenchmark(all.benchmark(), all.paramsOfJmh())) {
            final List<String> lines =
                    running.probe("MemberProcess.file.text").get(0).lines().toList();

            assertEquals(List.of("transport.client"), taken(AS_PROCESSES).stream()
                    .filter(name -> !lines.contains(
                            MemberSettings.keyOf(name).orElseThrow() + " = " + VALUES.get(name)))
                    .toList(), "only the client's file has that one");
            assertEquals(1, running.probe("TcpClientTransport").size());
        }
    }
}
