package io.quorate.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.internal.sockets.FreePorts;
import java.io.File;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A Prometheus server with the files of {@code deploy/monitoring} watches three processes. */
@Tag("long")
@Timeout(600)
class PrometheusTest {
    private static final int PROMETHEUS = 0;             // the other ports are those of the members

    private final List<Integer> ports = FreePorts.find(4);

    @TempDir
    private Path home;

    @Test
    void eachPanelHasDataAndAlertsFireAsMembersAreKilled() throws IOException {
        assumeTrue(Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, "prometheus"))),
                "prometheus is not installed");
        final Process prometheus = startPrometheus();
        try (OperatedCluster cluster = new OperatedCluster(home)) {
            List.of(1, 2, 3).forEach(cluster::listAtNewPort);
            List.of(1, 2, 3).forEach(id -> cluster.start(id, "bootstrap = true",
                    "metrics.address = 127.0.0.1:" + ports.get(id)));
            cluster.client("put city Paris");
            List.of(1, 2, 3).forEach(id -> Eventually.until("member " + id + " to be ready",
                    () -> Http.get(ports.get(id), "/ready").status() == 200));
            for (final String panel : Monitoring.panels()) {
                Eventually.until("data for " + panel, () -> hasResult(panel));
            }
            Eventually.until("no alert about members or leaders",
                    () -> !hasResult("ALERTS{alertname=~'.*(Down|Leader|Missing|Hangs)'}"));
            Eventually.until("member 1 to watch member 3",
                    () -> MixedBuilds.read(home.resolve("1.log"))
                            .contains("is connected to member 3"));

            cluster.kill(3);
            awaitAlert("'QuorateMemberDown',instance='127.0.0.1:" + ports.get(3) + "'");
            awaitAlert("'QuorateVoterMissing'");
            cluster.kill(2);
            awaitAlert("'QuorateNoLeader'");

            final String log = Files.readString(home.resolve("1.log"));
            assertTrue(log.matches("(?s).*is connected to member 3.*lost its link to member 3.*"),
                    log);
        } finally {
            prometheus.destroyForcibly().onExit().join();
        }
    }

    /** Only the times and the ports differ from the files. */
    private Process startPrometheus() throws IOException {
        String config = Files.readString(Monitoring.DIRECTORY.resolve("prometheus.yml"));
        for (int id = 1; id <= 3; id++) {
            config = config.replaceFirst(":800" + id + "\\b", ":" + ports.get(id));
        }
        Files.writeString(home.resolve("prometheus.yml"), config.replace(" 15s", " 1s"));
        Files.writeString(home.resolve("alerts.yml"), Files
                .readString(Monitoring.DIRECTORY.resolve("alerts.yml"))
                .replaceAll(" for: \\w+", " for: 1s"));
        return new ProcessBuilder("prometheus", "--config.file=prometheus.yml",
                "--storage.tsdb.path=" + home.resolve("series"),
                "--web.listen-address=127.0.0.1:" + ports.get(PROMETHEUS)).directory(home.toFile())
                .redirectErrorStream(true).redirectOutput(home.resolve("prometheus.out").toFile())
                .start();
    }

    private void awaitAlert(final String name) {
        Eventually.until("the alert " + name,
                () -> hasResult("ALERTS{alertstate='firing',alertname=" + name + "}"));
    }

    private boolean hasResult(final String query) {
        final Http answer = Http.get(ports.get(PROMETHEUS),
                "/api/v1/query?query=" + URLEncoder.encode(query, UTF_8));
        assertNotEquals(400, answer.status(), answer.body());
        return answer.body().contains("\"value\":");
    }
}
