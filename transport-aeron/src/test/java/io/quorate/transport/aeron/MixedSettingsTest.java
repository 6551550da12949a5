package io.quorate.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.client.ClientBuilder;
import io.quorate.client.QuorateClient;
import io.quorate.internal.node.config.Setting;
import io.quorate.internal.node.config.Settings;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.kv.KeyValueMachine;
import io.quorate.node.ConfigException;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeConfigBuilder;
import io.quorate.node.NodeCounter;
import io.quorate.node.RaftNode;
import io.quorate.raft.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Members whose files differ in every key that may differ, while these change member by member. */
@Timeout(300)
class MixedSettingsTest {
    private static final int MEMBERS = 3;
    private static final int BEFORE = 1;                 // both are columns of the table
    private static final int AFTER = 2;
    private static final List<String[]> MAY_DIFFER = """
            max-command          4KiB             1MiB
            max-reply            64B              64KiB
            max-state            1MiB             1GiB
            segment              64KiB            4MiB
            durability           fsync            page-cache
            window               2                1024
            window-bytes         64KiB            16MiB
            max-uncommitted      8                100000
            heartbeat            50ms             200ms
            election-timeout     4s..5s           6s..7s
            detector             election-timeout any(leader-check,phi)
            detector.link        tcp              none
            detector.link-unshare false           true
            check.interval       1s               2s
            check.timeout        10s              20s
            check.retries        3                5
            phi.threshold        8                16
            phi.pause            0                6s
            rtt.losses           3                10
            election             random           back-off
            election.initial     100ms            3s
            election.back-off    100ms            1s
            election.max         10s              20s
            election.duration    500ms            3s
            promise              0                200ms
            lease                90               50
            lease.trust-clock    false            true
            read.staleness       1s               5s
            priority.hold        10s              1min
            breaker.in-flight    8KiB             0B
            breaker.uncommitted  8KiB             0B
            breaker.backlog      8KiB             0B
            breaker.total        32KiB            0B
            breaker.heap         99               100
            writes               redirect         forward
            session.max          2                1000
            session.timeout      10min            20min
            session.window       4                2048
            session.replies      1MiB             1GiB
            locks.max-timeout    1min             2min
            snapshot.entries     100              0
            snapshot.bytes       1MiB             0B
            snapshot.interval    1min             0
            snapshot.keep        0                1000
            health.disk          0                1min
            health.probe         0                2s
            health.apply         0                1min
            health.loop          0                1min
            health.quiet         1min             2min
            health.stand-after   3                5
            health.divergence    stop             alert
            transport.aeron.mtu  1408B            16KiB
            """.lines().map(row -> row.split(" +")).toList();
    /** What a member does for itself, or what the log says once there is one. */
    private static final Set<String> CONCERN_NO_OTHER = Set.of("member.id", "member.N",
            "priority.N", "directory", "bootstrap", "join", "threading", "idle", "hold-entries",
            "metrics.address", "seed", "repair", "transport.listen", "transport.tcp.listen",
            "transport.tcp.max-clients", "transport.tcp.connect", "transport.client");
    /** It needs the module transport-tcp, so {@code TcpClientsTest} lets it differ. */
    private static final String TCP_OFFSET = "transport.tcp.port-offset";
    /** They differ while security is turned on, as docs/operate/security.md tells. */
    private static final Set<String> OF_SECURITY =
            Set.of("security", "security.clients", "security.key", "security.keys");
    /** A member's directory refuses another value by name. */
    private static final Set<String> FIXED = Set.of("cluster.id", "shards", "storage", "transport");

    private final long clusterId = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    private final List<Integer> ports = FreePorts.find(MEMBERS);
    private final Map<Integer, RaftNode> nodes = new HashMap<>();
    private final Map<Integer, AtomicLong> appliedBytes = new HashMap<>();
    private long writtenBytes;

    @TempDir
    private Path directory;

    @AfterEach
    void close() {
        nodes.values().forEach(RaftNode::close);
    }

    @Test
    void eachKeyIsKnownToDifferOrToBeRefused() {
        final Set<String> open = new TreeSet<>(Settings.ALL.stream().map(Setting::key).toList());
        MAY_DIFFER.forEach(row -> open.remove(row[0]));
        open.removeAll(CONCERN_NO_OTHER);
        open.removeAll(OF_SECURITY);
        open.removeAll(FIXED);
        open.remove(TCP_OFFSET);
        assertEquals(Set.of(), open, "add them here, and to docs/operate/change.md");
    }

    @Test
    void aMemberRefusesAnotherTransportUntilTheOperatorChangesAllAtOnce() throws IOException {
        RaftNode.launch(config(1).transport("loopback").build(), new KeyValueMachine()).close();
        final String refusal =
                assertThrows(ConfigException.class, () -> start(1, BEFORE)).getMessage();
        assertTrue(refusal.startsWith("transport = aeron-udp, but the member in")
                && refusal.contains("has used transport = loopback"), refusal);

        Files.delete(directory.resolve("member-1/transport"));
        start(1, BEFORE);
        assertEquals("aeron-udp\n", Files.readString(directory.resolve("member-1/transport")));
    }

    @Test
    @Tag("long")
    void membersWithLowerLimitsStoreApplyAndSendWhatAnotherHasAccepted() {
        for (int id = 1; id <= MEMBERS; id++) {
            start(id, BEFORE);
        }
        try (QuorateClient client = connect()) {
            write(client, 10);
            restart(1, AFTER);
            lead(1);
            final long term = term();
            nodes.remove(3).close();
            write(client, 10);                           // which takes the client to the leader
            write(client, 1 << 20);
            write(client, 300_000);
            assertEquals(term, term(), "a leader without a link is not taken for dead");

            lead(2);
            nodes.remove(1).close();
            start(3, BEFORE);                            // only member 2 can send it the long ones
            write(client, 10);
            final CompletionException refusal = assertThrows(CompletionException.class,
                    () -> client.submit(new byte[300_000]).join());
            assertTrue(refusal.getMessage().contains("max-command"), refusal.getMessage());

            start(1, BEFORE);                            // lowered, with long entries in its log
            restart(2, AFTER);
            write(client, 10);
        }
        for (int id = 1; id <= MEMBERS; id++) {
            final int member = id;
            Await.until("all commands on member " + id, () -> {
                assertNull(nodes.get(member).failure());
                return appliedBytes.get(member).get() == writtenBytes;
            });
        }
    }

    private long term() {
        return nodes.get(1).counters().get(NodeCounter.TERM);
    }

    private void write(final QuorateClient client, final int length) {
        assertEquals(Integer.toString(length), client.submit(new byte[length]).join().text());
        writtenBytes += length;
    }

    /** Makes a member the leader, and waits until all know it. */
    private void lead(final int id) {
        Await.until("member " + id + " to lead", () -> {
            nodes.values().stream().filter(node -> node.role() == Role.LEADER)
                    .filter(node -> !node.equals(nodes.get(id)))
                    .map(node -> node.transfer(id).exceptionally(refusal -> null))
                    .forEach(CompletableFuture::join);
            return nodes.values().stream().allMatch(node -> node.leaderId() == id);
        });
    }

    private void restart(final int id, final int column) {
        nodes.remove(id).close();
        start(id, column);
    }

    private NodeConfigBuilder config(final int id) {
        final NodeConfigBuilder config = NodeConfig.builder().cluster(clusterId).self(id)
                .transport(AeronTransportFactory.UDP).set("storage", "mapped").bootstrap(true)
                .directory(directory.resolve("member-" + id));
        for (int member = 1; member <= MEMBERS; member++) {
            config.member(member, address(member));
        }
        return config;
    }

    private void start(final int id, final int column) {
        final NodeConfigBuilder config = config(id);
        MAY_DIFFER.forEach(row -> config.set(row[0], row[column]));
        final AtomicLong bytes = new AtomicLong();
        appliedBytes.put(id, bytes);
        nodes.put(id, RaftNode.launch(config.build(), (index, command, offset, length, reply) -> {
            bytes.addAndGet(length);
            return reply.putIntAscii(0, length);
        }));
    }

    private QuorateClient connect() {
        final ClientBuilder client = QuorateClient.builder(clusterId).callTimeout(Await.TIMEOUT);
        for (int member = 1; member <= MEMBERS; member++) {
            client.member(member, address(member));
        }
        return client.connect();
    }

    private String address(final int member) {
        return "127.0.0.1:" + ports.get(member - 1);
    }
}
