package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.internal.sockets.FreePorts;
import io.quorate.server.cli.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Uses three processes through HAProxy, with the configuration of docs/operate/network.md, while
 * leaders are killed. A Java client and the example in Python each check that every write ran
 * exactly once.
 */
@Tag("ci")
@Timeout(400)
class BalancerTest {
    private static final Path HAPROXY = Path.of("/usr/sbin/haproxy");
    private static final Path PYTHON = Path.of("/usr/bin/python3");
    private static final List<String> HOSTS = List.of("alpha", "beta", "gamma");
    private static final int STEPS = 40;

    private final String entrance = "127.0.0.1:" + FreePorts.find(1).get(0);
    private final List<Process> others = new ArrayList<>();

    @TempDir
    private Path home;
    private OperatedCluster cluster;
    private Path file;

    @AfterEach
    void stop() {
        others.forEach(process -> OperatedCluster.awaitEnd(process.destroyForcibly()));
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void eachWriteRunsOnceThroughTheDeathOfALeader() throws IOException {
        run(Wiring.TCP_CLIENTS, 1);
    }

    @Test
    @Tag("long")
    void eachWriteRunsOnceThroughTheDeathsOfManyLeadersThatUseTcp() throws IOException {
        run(Wiring.TCP, 6);
    }

    private void run(final Wiring wiring, final int kills) throws IOException {
        assumeTrue(Files.exists(HAPROXY) && Files.exists(PYTHON), "needs haproxy and python3");
        start(wiring);
        assertEquals("0 ok\n", python("put", "state", "new"));
        final Process counting = startPython("count", "python", "100000000");
        try (CheckedLoad load = new CheckedLoad(file, 0)) {
            awaitProgress(load, counting);
            for (int kill = 1; kill <= kills; kill++) {
                final int leader = client("status --json").json().at("/shards/0/leader").asInt();
                cluster.kill(leader);
                awaitProgress(load, counting);
                if (kill < kills) {
                    cluster.start(leader);
                    cluster.awaitGreen();
                }
            }
            load.end();
        }

        assertEquals("7 mismatch\n", python("cas", "state", "old", "wrong"));
        assertEquals("0 ok\n", python("cas", "state", "new", "used"));
        assertEquals("0 used\n", python("get", "state"));
        assertEquals("used\n", client("get state").out());
    }

    private void start(final Wiring wiring) throws IOException {
        cluster = new OperatedCluster(home, wiring);
        String balancer = Files.readString(Path.of("../docs/operate/network.md"))
                .replaceAll("(?s).*\n(listen quorate\n.*?)```.*", "$1")
                .replace("bind :10001", "bind " + entrance);
        for (int id = 1; id <= HOSTS.size(); id++) {
            final int port = Integer.parseInt(cluster.listAtNewPort(id).replaceAll(".*:", ""));
            balancer = balancer.replace(HOSTS.get(id - 1) + ":10001", "127.0.0.1:" + (port + 1000));
        }
        for (int id = 1; id <= HOSTS.size(); id++) {
            cluster.start(id, "bootstrap = true");
        }
        cluster.awaitGreen();
        launch("haproxy", HAPROXY.toString(), "-db", "-f",
                Files.writeString(home.resolve("haproxy.cfg"), balancer).toString());
        file = Files.writeString(home.resolve("balanced.properties"),
                "cluster.id = " + cluster.clusterId + "\ntransport.tcp.connect = " + entrance);
    }

    private void awaitProgress(final CheckedLoad load, final Process counting) {
        load.awaitSteps(STEPS);
        final long before = pythonsCount();
        Eventually.until("writes of the Python client", () -> {
            assertTrue(counting.isAlive(), () -> printed("count"));
            return pythonsCount() >= before + STEPS;
        });
    }

    private long pythonsCount() {
        final Run run = Run.client(file, "get python --timeout 2m");
        return run.code() == ExitCode.OK ? Long.parseLong(run.out().strip()) : 0;
    }

    /** Repeats a command until it succeeds, as {@code status} does only for a healthy cluster. */
    private Run client(final String words) {
        final Run[] run = {null};
        Eventually.until(words, () -> {
            run[0] = Run.client(file, words);
            return run[0].code() == ExitCode.OK;
        });
        return run[0];
    }

    private String python(final String... words) throws IOException {
        return OperatedCluster.awaitEnd(startPython(words)) + " " + printed(words[0]);
    }

    private Process startPython(final String... words) throws IOException {
        return launch(words[0], Stream.concat(Stream.of(PYTHON.toString(),
                "../examples/python/quorate_client.py", "" + cluster.clusterId, entrance),
                Stream.of(words)).toArray(String[]::new));
    }

    private Process launch(final String name, final String... command) throws IOException {
        others.add(new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(home.resolve(name + ".out").toFile()).start());
        return others.getLast();
    }

    private String printed(final String name) {
        return assertDoesNotThrow(
                () -> Files.readString(home.resolve(name + ".out")));
    }
}
