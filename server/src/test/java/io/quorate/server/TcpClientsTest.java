package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.client.QuorateClient;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.locks.Coordinator;
import io.quorate.locks.Store;
import io.quorate.node.ClusterConfig;
import io.quorate.node.RaftNode;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.client.MemberShardStatuses;
import io.quorate.server.client.RemoteCluster;
import java.io.File;
import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * TCP clients of members that use Aeron. Member 1 leads, a tunnel ends at member 2, and member 3
 * has no TCP port yet, as in the middle of a rolling change.
 */
@Timeout(240)
class TcpClientsTest {
    private static final String OFFSET = "transport.tcp.port-offset = 1000\n";
    private static final List<Integer> PORTS = FreePorts.find(3);
    private static final String MEMBERS = """
            cluster.id = 5
            member.1 = 127.0.0.1:%d
            member.2 = 127.0.0.1:%d
            member.3 = 127.0.0.1:%d
            """.formatted(PORTS.get(0), PORTS.get(1), PORTS.get(2));
    private static final String TUNNEL = "127.0.0.1:" + (PORTS.get(1) + 1000);
    private static final List<RaftNode> NODES = new ArrayList<>();

    @TempDir
    private static Path home;
    private static Path tunneled;

    @BeforeAll
    static void start() throws IOException {
        for (int id = 1; id <= 3; id++) {
            NODES.add(RaftNode.launch(ClusterConfig.load(write("member", MEMBERS + """
                    storage = memory
                    priority.2 = 0
                    priority.3 = 0
                    """ + (id < 3 ? OFFSET : ""))).node(id).build(), Coordinator.create()));
        }
        tunneled = write("tunneled", "cluster.id = 5\ntransport.tcp.connect = " + TUNNEL);
    }

    @AfterAll
    static void stop() {
        CloseHelper.closeAll(NODES);
    }

    private static Path write(final String name, final String text) throws IOException {
        return Files.writeString(home.resolve(name + ".properties"), text);
    }

    private static String client(final Path file, final String words) {
        final Run run = Run.client(file, "--timeout 1m " + words);
        assertEquals(ExitCode.OK, run.code(), run.toString());
        return run.out();
    }

    @Test
    @Tag("ci")
    void aTunnelToAFollowerCarriesWritesReadsWatchesAndLocks() {
        client(tunneled, "put greeting hello");

        assertEquals("hello\n", client(tunneled, "get greeting"));
        assertTrue(client(tunneled, "watch greeting --limit 2").endsWith(" put greeting hello\n"));
        client(tunneled, "lock job --session 1m -- touch " + home.resolve("locked"));
        assertTrue(Files.exists(home.resolve("locked")));
    }

    @Test
    void aTunnelToAFollowerCarriesTheRequestsOfOperatorsToTheLeader() {
        client(tunneled, "put saved yes");

        assertTrue(client(tunneled, "members").contains("127.0.0.1:" + PORTS.get(2)));
        client(tunneled, "backup save " + home.resolve("backup"));
        assertTrue(Files.exists(home.resolve("backup")));
    }

    @Test
    void statusThroughATunnelNeedsNoneOfTheMembersNames() throws IOException {
        final RemoteCluster cluster = RemoteCluster.of(write("named", Files.readString(tunneled)
                + "\nmember.1 = alpha.invalid:9001"));

        final MemberShardStatuses first =
                MemberShardStatuses.of(cluster, cluster.members(), Duration.ofMinutes(1), host -> {
                    throw new UnknownHostException(host);
                }).get(0);

        assertFalse(first.isSilent(), first.toString());
    }

    @Test
    void theCommandLineReachesAMemberWithoutATcpPortByAeron() throws IOException {
        final Path both = write("both", MEMBERS + OFFSET);
        final Path tcpOnly = write("tcp", MEMBERS + OFFSET + "transport.client = tcp");

        Eventually.until("answers of all members",
                () -> Run.client(both, "status --timeout 1m").code() == ExitCode.OK);
        assertNotEquals(ExitCode.OK, Run.client(tcpOnly, "status --timeout 1s").code());
    }

    @Test
    @Tag("ci")
    void aProgramThatIsOnlyATcpClientNeedsNoAeronAndOnlyTheFlagsOfTheManual() throws IOException {
        final String flags = Files.readAllLines(Path.of("../docs/operate/network.md")).stream()
                .filter(line -> line.startsWith("--add-opens")).findFirst().orElseThrow();
        final String withoutAeron =
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                        .filter(entry -> !entry.matches("(?i).*(aeron|chronicle|openhft).*"))
                        .collect(Collectors.joining(File.pathSeparator));

        final Process program = new ProcessBuilder(Stream.of(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()),
                List.of(flags.split(" ")),
                List.of("-cp", withoutAeron, Program.class.getName(), TUNNEL))
                .flatMap(List::stream).toList()).redirectErrorStream(true).start();

        assertEquals("by TCP\n",
                new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        assertEquals(0, OperatedCluster.awaitEnd(program));
    }

    static final class Program {
        private Program() {
        }

        public static void main(final String[] arguments) {
            try (QuorateClient client = QuorateClient.builder(5).via(arguments[0])
                    .callTimeout(Duration.ofMinutes(2)).connect()) {
                Store.of(client).put("program", "by TCP");
                System.out.println(Store.of(client).get("program").orElseThrow());
            }
        }
    }
}
