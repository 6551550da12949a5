package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.client.NobodyAnsweredException;
import io.quorate.client.QuorateClient;
import io.quorate.internal.node.config.Adapters;
import io.quorate.kv.KeyValue;
import io.quorate.node.NodeCounter;
import io.quorate.node.ReadLevel;
import io.quorate.port.ClientTransport;
import io.quorate.port.TransportFactory;
import io.quorate.security.KeyList;
import io.quorate.security.OwnKey;
import io.quorate.security.TrustedKey;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.client.RemoteCluster;
import io.quorate.wire.ClientRequest;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tries to get into three processes with {@code security = required}, in the ways that
 * docs/operate/security.md rules out. {@code RightsTest} and {@code MemberSecurityTest} of the core
 * check the same rules quickly.
 */
@Tag("long")
@ParameterizedClass
@EnumSource(Wiring.class)
class ClosedClusterTest {
    /** For calls that must get no answer. The members' counters show that they have arrived. */
    private static final Duration SHORT = Duration.ofSeconds(2);
    private static final Duration LONG = Duration.ofMinutes(2);

    private static Path home;
    private static KeyedProcesses cluster;

    @Parameter
    private Wiring wiring;

    @BeforeParameterizedClassInvocation
    static void start(final Wiring wiring, @TempDir final Path directory) {
        home = directory;
        cluster = new KeyedProcesses(home, wiring, "");
        for (final String key : List.of("shop", "mill", "leaver")) {
            cluster.list(cluster.keygen(key, "write"));
        }
        cluster.list(cluster.keygen("viewer", "read"));
        cluster.startAll("required");
    }

    @BeforeEach
    void awaitGreen() {
        cluster.awaitGreen();
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        cluster.close();
    }

    private static long rejected() {
        return cluster.count(NodeCounter.TRANSPORT_REJECTED, 1, 2);
    }

    /** Writes with that file until members have rejected it; no attempt may have an effect. */
    private static void assertLockedOut(final Path file, final String key) {
        final long before = rejected();
        Eventually.until("a rejection", () -> {
            assertNoAnswer(file, key);
            return rejected() > before;
        });
        assertNull(get(key));
    }

    private static void assertNoAnswer(final Path file, final String key) {
        try (QuorateClient client = KeyedProcesses.connect(file, SHORT, 1, 2, 3)) {
            final CompletableFuture<?> write = client.submit(KeyValue.put(key, "in"));
            for (final CompletableFuture<?> call : List.of(write, client.status())) {
                assertInstanceOf(NobodyAnsweredException.class,
                        assertThrows(CompletionException.class, call::join).getCause());
            }
        }
    }

    private static String get(final String key) {
        try (QuorateClient root = KeyedProcesses.connect(cluster.client("root"), LONG, 1, 2)) {
            final byte[] reply =
                    root.read(ReadLevel.LINEARIZABLE, KeyValue.get(key)).join().bytes();
            return KeyValue.status(reply) == KeyValue.Status.OK ? KeyValue.text(reply) : null;
        }
    }

    @Test
    void aClientWithoutAKeyGetsNoAnswer() {
        assertLockedOut(cluster.processes.clientFile(), "keyless");
    }

    @Test
    void aKeyThatIsNotListedGetsNoAnswer() {
        cluster.write("own-list", cluster.keys() + cluster.keygen("stranger", "admin --name root"));

        assertLockedOut(cluster.client("required", "stranger", "own-list"), "stranger");
        assertLockedOut(cluster.client("accepted", "stranger", "own-list"), "stranger");
    }

    @Test
    void aClientSendsNothingToMembersWithOtherKeys() {
        cluster.write("other-list", KeyedProcesses.MEMBERS.stream()
                .map(id -> cluster.keygen("other" + id, "member " + id))
                .collect(Collectors.joining()));

        assertNoAnswer(cluster.client("required", "root", "other-list"), "misled");
        assertNull(get("misled"));
    }

    @Test
    void aWithdrawnKeyIsCutOff() {
        final Path file = cluster.client("leaver");
        try (QuorateClient connected = KeyedProcesses.connect(file, Duration.ofSeconds(10), 1)) {
            connected.submit(KeyValue.put("leaver", "before")).join();
            cluster.change(() -> cluster.withdraw("leaver"), "withdrawn leaver (write)");

            assertThrows(CompletionException.class,
                    connected.submit(KeyValue.put("leaver", "after"))::join);
        }
        assertEquals("before", get("leaver"));
        assertLockedOut(file, "leaver again");
    }

    @Test
    void aKeyDoesOnlyWhatItsRightAllows() {
        cluster.run("shop", "put price 3");
        assertEquals("3\n", cluster.run("viewer", "get price").out());
        assertTrue(cluster.run("viewer", "watch price --limit 2").out().endsWith(" put price 3\n"));

        for (final List<String> attempt : List.of(List.of("viewer", "put price 0", "write"),
                List.of("shop", "members remove 3", "admin"),
                List.of("shop", "transfer 2", "admin"), List.of("shop", "snapshot", "admin"),
                List.of("shop", "report " + home.resolve("refused.zip"), "admin"))) {
            final Run run = Run.client(cluster.client(attempt.get(0)),
                    attempt.get(1) + " --timeout 2m");
            assertEquals(10, run.code(), run.toString());
            assertTrue(run.err().contains(attempt.get(0) + " needs the right " + attempt.get(2)),
                    run.toString());
        }
        assertEquals("3", get("price"));

        cluster.run("root", "snapshot");
        Eventually.until("the refusal and the order in the logs", () -> Stream
                .of("has refused a request: viewer at 127.0.0.1:", "is asked by root at 127.0.0.1:")
                .allMatch(text -> KeyedProcesses.MEMBERS.stream()
                        .anyMatch(id -> cluster.countInLog(id, text) > 0)));
    }

    @Test
    void aClientsKeyMakesNoMember() {
        final OwnKey shop = OwnKey.load(home.resolve("shop.key"));
        cluster.write("false-list", KeyList.parse(cluster.keys()).without(shop.publicKey())
                .with(TrustedKey.member(shop.publicKey(), "shop", 3)).toString());
        cluster.processes.stop(3);
        cluster.run("root", "put behind its-back");
        final long before = rejected();
        cluster.start(3, "required", "shop", "false-list");
        final Path file = cluster.client("required", "root", "false-list");
        try (QuorateClient ofImpostor = KeyedProcesses.connect(file, LONG, 3)) {
            ofImpostor.status().join();
            Eventually.until("several rejections", () -> rejected() > before + 3);

            assertEquals(0, ofImpostor.status().join().leaderId());
            assertNotEquals(KeyValue.Status.OK, KeyValue.status(
                    ofImpostor.read(ReadLevel.LOCAL, KeyValue.get("behind")).join().bytes()));
        } finally {
            cluster.start(3, "required", "member3", "keys");
        }
    }

    @Test
    void anotherClientsSessionDoesNotExist() {
        try (QuorateClient shop = KeyedProcesses.connect(cluster.client("shop"), LONG, 1, 2, 3)) {
            final long first = shop.submit(KeyValue.put("till", "shop")).join().index();
            final long session = first - 1;

            assertEquals(first, submitIn(session, "shop"), "its owner gets the kept reply");
            assertTrue(submitIn(session, "mill") > first, "another gets a session of its own");
            assertEquals(1, cluster.count(NodeCounter.SESSION_EXPIRED, leader()));
            shop.submit(KeyValue.put("till", "shop again")).join();
            assertEquals("shop again", get("till"));
        }
    }

    private static int leader() {
        return cluster.awaitGreen().json().at("/shards/0/leader").asInt();
    }

    /** Sends a client's first command to the leader as one of that session; returns its index. */
    private long submitIn(final long session, final String key) {
        final RemoteCluster remote = RemoteCluster.of(cluster.client(key));
        final AtomicLong own = new AtomicLong();         // the first session that it has opened
        final TransportFactory usual = Adapters.transport(wiring.ofClients);
        final TransportFactory changing = proxy(TransportFactory.class, (self, open, settings) -> {
            final Object transport = open.invoke(usual, settings);
            return proxy(ClientTransport.class, (proxy, method, arguments) -> {
                if (method.getName().equals("send") && arguments[1] instanceof ClientRequest request
                        && request.kind() == ClientRequest.COMMAND) {
                    own.compareAndSet(0, request.session());
                    request.session(request.session() == own.get() ? session : request.session());
                }
                return method.invoke(transport, arguments);
            });
        });
        try (QuorateClient client = RemoteCluster.connect(remote.client().callTimeout(LONG)
                .responseTimeout(LONG).transport(wiring.ofClients, changing),
                List.of(remote.members().get(leader() - 1)))) {
            return client.submit(KeyValue.put("till", key)).join().index();
        }
    }

    private static <T> T proxy(final Class<T> type, final InvocationHandler calls) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
    }

    @Test
    void aListThatWouldCostTheMajorityIsRefused() {
        final String sound = cluster.keys();
        final Path root = cluster.client("required", "root",
                cluster.write("sound-list", sound).getFileName().toString());
        try {
            cluster.change(
                    () -> cluster.write("keys", sound.replaceAll("(?m)^.* member [23]\n", "")),
                    "its majority");

            assertEquals(ExitCode.OK, Run.client(root, "put still open --timeout 2m").code());
            final String notes = Run.client(root, "status --timeout 2m").err();
            assertTrue(notes.contains("member 1 keeps its old list of keys: " + home.resolve("keys")
                    + " would cost member 1 its majority"), notes);
        } finally {
            cluster.write("keys", sound);
        }
    }

    @Test
    void noPrivateKeyStandsInALogOrAReport() throws IOException {
        final String sound = cluster.keys();
        try {
            cluster.change(() -> cluster.list(cluster.read("member1.key")), "is a private key");
        } finally {
            cluster.write("keys", sound);
        }
        cluster.run("root", "report " + home.resolve("report.zip"));
        final String report = unzipped(home.resolve("report.zip"));
        final String shown = report + cluster.awaitGreen() + cluster.read("1.log")
                + cluster.read("2.log") + cluster.read("3.log");

        assertTrue(report.contains("security = required"), report);
        try (DirectoryStream<Path> keys = Files.newDirectoryStream(home, "*.key")) {
            for (final Path key : keys) {
                assertFalse(shown.contains(Files.readString(key).replaceAll("(?s).*:", "").strip()),
                        key.toString());
            }
        }
    }

    private static String unzipped(final Path file) throws IOException {
        final StringBuilder all = new StringBuilder();
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(file))) {
            while (zip.getNextEntry() != null) {
                all.append(new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return all.toString();
    }
}
