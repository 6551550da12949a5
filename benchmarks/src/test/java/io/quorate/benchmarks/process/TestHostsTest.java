package io.quorate.benchmarks.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.benchmarks.load.ClosedLoop;
import io.quorate.benchmarks.remote.PutLoadTarget;
import io.quorate.results.Links;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("ci")
@Timeout(120)
class TestHostsTest {
    @BeforeEach
    void namespacesCanBeMade() {
        final StringWriter why = new StringWriter();
        assumeTrue(TestHosts.orLoopback(false, new PrintWriter(why)) == Links.HOSTS, why::toString);
    }

    /** Commits on test hosts, and prints the MTU and each process's program and namespace. */
    static final class Client {
        private Client() {
        }

        public static void main(final String[] arguments) throws IOException {
            try (ProcessCluster cluster = new ProcessCluster(ProcessClusterPlan.ofExamples(2)
                    .links(Links.HOSTS).jvm(List.of("-XX:TieredStopAtLevel=1")))) {
                cluster.awaitLeader();
                try (PutLoadTarget target = new PutLoadTarget(cluster.remote(), 4, 4096)) {
                    final ClosedLoop loop = new ClosedLoop(target, 4, 4096);
                    loop.complete(20);
                    loop.drain();
                    target.verify();
                }
                System.out.println("mtu " + NetworkInterface.getByName("eth0").getMTU());
                System.out.println(describe(ProcessHandle.current().pid()));
                for (final MemberProcess member : cluster.members()) {
                    System.out.println(describe(member.pid()));
                }
            }
        }
    }

    /** Makes hosts, says so, and waits to be killed. */
    static final class Owner {
        private Owner() {
        }

        public static void main(final String[] arguments) throws IOException {
            final TestHosts hosts = new TestHosts(2);
            System.out.println("made");
            System.in.read();
            hosts.close();
        }
    }

    private static String describe(final long pid) throws IOException {
        final Path process = Path.of("/proc", Long.toString(pid));
        return Files.readSymbolicLink(process.resolve("exe")).getFileName() + " "
                + Files.readSymbolicLink(process.resolve("ns/net"));
    }

    @Test
    void eachMemberAndTheClientAreAJvmOnAnEthernetHostOfTheirOwn() throws Exception {
        try (TestHosts hosts = new TestHosts(2)) {
            final Process client = hosts.onClient(ChildProcess.java(
                    List.of("-XX:TieredStopAtLevel=1"), Client.class, List.of()))
                    .redirectErrorStream(true).start();
            final List<String> lines = client.inputReader(StandardCharsets.UTF_8).lines().toList();

            assertEquals(0, client.waitFor(), lines.toString());
            assertTrue(lines.contains("mtu 1500"), lines.toString());
            assertEquals(3, lines.stream().filter(line -> line.startsWith("java net:")).distinct()
                    .count(), lines.toString());
            assertFalse(lines.contains(describe(ProcessHandle.current().pid())), lines.toString());
        }
    }

    @Test
    void twoSetsOfHostsDoNotCollideAndLeaveTheMachinesNetworkAlone() throws Exception {
        final List<NetworkInterface> before = NetworkInterface.networkInterfaces().toList();
        try (TestHosts one = new TestHosts(1); TestHosts two = new TestHosts(1)) {
            assertEquals(0, one.onClient(List.of("true")).start().waitFor());
            assertEquals(0, two.onClient(List.of("true")).start().waitFor());
            assertEquals(before, NetworkInterface.networkInterfaces().toList());
        }
    }

    @Test
    void theHostsOfAJvmThatIsKilledGoWithIt() throws IOException {
        final Process owner =
                new ProcessBuilder(ChildProcess.java(List.of(), Owner.class, List.of())).start();
        assertEquals("made", owner.inputReader(StandardCharsets.UTF_8).readLine());
        final List<ProcessHandle> holders = owner.descendants().toList();
        assertEquals(4, holders.size(), "the bridge, the client and two members");

        owner.toHandle().destroyForcibly();

        while (holders.stream().anyMatch(holder -> holder.info().command().isPresent())) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
            assertFalse(Thread.interrupted(), "a namespace is still held");
        }
    }

    @Test
    void aJvmThatIsOnNoTestHostIsToldHowToGetThere() {
        assertTrue(assertThrows(IllegalStateException.class, () -> TestHosts.member(Links.HOSTS, 1))
                .getMessage().endsWith("start it with ./quorate, or set links=loopback"));
    }
}
