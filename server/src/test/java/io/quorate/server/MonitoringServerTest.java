package io.quorate.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Quorate;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.kv.KeyValue;
import io.quorate.kv.KeyValueStore;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeConfigBuilder;
import io.quorate.node.NodeCounter;
import io.quorate.node.RaftNode;
import io.quorate.node.Submitter;
import io.quorate.node.Threading;
import io.quorate.port.Durability;
import io.quorate.server.monitoring.MonitoringServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code /metrics}, {@code /live} and {@code /ready} of members whose loops this test runs. */
@Timeout(180)
class MonitoringServerTest {
    private static final Pattern NAME = Pattern.compile("quorate_\\w+");

    private final long cluster = ThreadLocalRandom.current().nextLong(1, 1L << 42);
    private final int port = FreePorts.find(1).get(0);
    private final List<RaftNode> nodes = new ArrayList<>();
    private MonitoringServer server;

    @TempDir
    private Path directory;

    @BeforeEach
    void listen() throws IOException {
        server = new MonitoringServer("127.0.0.1:" + port);
    }

    @AfterEach
    void close() {
        server.close();
        CloseHelper.closeAll(nodes);
    }

    /** Launches one of two members; the server answers for the second. */
    private RaftNode launch(final int id, final String... settings) {
        final NodeConfigBuilder builder = NodeConfig.builder().cluster(cluster).self(id)
                .member(1, "").member(2, "").priority(2, 0).transport("loopback").bootstrap(true)
                .storage("mapped", Durability.PAGE_CACHE).set("segment", "2MiB")
                .directory(directory.resolve("member-" + id)).threading(Threading.INLINE)
                .set("heartbeat", "20ms").set("election-timeout", "200ms..400ms");
        for (int i = 0; i < settings.length; i += 2) {
            builder.set(settings[i], settings[i + 1]);
        }
        final NodeConfig config = builder.build();
        final RaftNode node = RaftNode.launch(config, new KeyValueStore());
        nodes.add(node);
        if (id == 2) {
            server.watch(config, List.of(node));
        }
        return node;
    }

    private void runUntil(final String what, final BooleanSupplier condition) {
        Eventually.until(what, () -> {
            for (int cycle = 0; cycle < 20; cycle++) {
                nodes.forEach(RaftNode::doWork);
            }
            return condition.getAsBoolean();
        });
    }

    private void runUntil(final String path, final int status, final String body) {
        runUntil(path + " to say " + body,
                () -> Http.get(port, path).equals(new Http(status, body + "\n")));
    }

    private double metric(final String name) {
        return Http.get(port, "/metrics").body().lines().filter(line -> line.startsWith(name + "{"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .findFirst().orElseThrow();
    }

    @Test
    void aMemberIsLiveWithoutALeaderAndReadyWithOne() {
        assertEquals(new Http(503, "the member is starting\n"), Http.get(port, "/live"));
        launch(2);
        runUntil("/live", 200, "ok");
        runUntil("/ready", 503, "no leader is known");
        final RaftNode leader = launch(1);
        runUntil("/ready", 200, "ok");
        leader.close();
        runUntil("/ready", 503, "no leader is known");
        assertEquals(404, Http.get(port, "/").status());
    }

    @Test
    void aMemberThatFollowsIsNotReadyBeforeItHasAppliedWhatWasCommitted() {
        final RaftNode leader = launch(1);
        final RaftNode follower = launch(2);
        final byte[] put = KeyValue.put("key", "value");
        final long[] index = {0};
        try (Submitter writes = leader.submitter(1)) {
            runUntil("a commit", () -> {
                writes.poll(answer -> index[0] = answer.index(), 1);
                writes.submit(0, new UnsafeBuffer(put), 0, put.length);
                return index[0] != 0;
            });
        }
        follower.close();
        final RaftNode held = launch(2, "hold-entries", Long.toString(index[0]));
        runUntil("a later commit", () -> held.counters().get(NodeCounter.COMMIT_INDEX) > index[0]);

        runUntil("/ready", 503, "the member has not caught up since it started");
    }

    @Test
    void aMemberThatHangsIsNotLiveAndStillTellsItsMetrics() throws IOException {
        launch(2);
        try (Socket silent = new Socket(InetAddress.getLoopbackAddress(), port)) {
            silent.getOutputStream().write("GET /li".getBytes(UTF_8));

            Eventually.until("a failed probe",
                    () -> Http.get(port, "/live").body().startsWith("the member's loop has not"));
            assertTrue(metric("quorate_cycle_age_seconds") > 0.4);
        }
        runUntil("/live", 200, "ok");
    }

    @Test
    void theMetricsTellVersionDiskAndTheAgeOfTheSnapshot() {
        launch(1);
        final RaftNode node = launch(2);
        runUntil("/ready", 200, "ok");
        assertTrue(Double.isNaN(metric("quorate_snapshot_age_seconds")));

        node.takeSnapshot();
        runUntil("a snapshot", () -> metric("quorate_snapshot_age_seconds") < 120);

        assertTrue(metric("quorate_disk_used_bytes") >= 2 << 20);
        assertTrue(metric("quorate_disk_free_bytes") < metric("quorate_disk_size_bytes"));
        assertTrue(Http.get(port, "/metrics").body().contains("quorate_build_info{group=\"cluster "
                + cluster + "\",member=\"2\",version=\"" + Quorate.version() + "\"} 1\n"));
    }

    @Test
    void eachNameInAlertsAndDashboardIsServed() throws IOException {
        launch(2);
        final String page = Http.get(port, "/metrics").body();
        final List<String> names = Stream.of(Monitoring.alerts(), Monitoring.panels())
                .flatMap(List::stream).flatMap(query -> NAME.matcher(query).results())
                .map(found -> found.group()).distinct().toList();

        assertTrue(names.size() > 20, names.toString());
        assertEquals(List.of(),
                names.stream().filter(name -> !page.contains("\n" + name + "{")).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            */*                                                         | false
            text/plain                                                  | false
            application/openmetrics-text;q=0.2, text/plain              | false
            application/openmetrics-text; q=0                           | false
            application/openmetrics-text;version=1.0.0,text/plain;q=0.5 | true
            """)
    void countersHaveHelpInTheFormatThatIsAskedFor(final String accept, final boolean isOpenMetrics)
            throws IOException {
        launch(2);
        final URLConnection call = URI.create("http://127.0.0.1:" + port + "/metrics").toURL()
                .openConnection(Proxy.NO_PROXY);
        call.setRequestProperty("Accept", accept);

        try (InputStream body = call.getInputStream()) {
            assertTrue(call.getContentType()
                    .startsWith(isOpenMetrics ? "application/openmetrics-text;" : "text/plain;"));
            assertTrue(new String(body.readAllBytes(), UTF_8)
                    .contains("# HELP quorate_commits" + (isOpenMetrics ? " " : "_total ")));
        }
    }
}
