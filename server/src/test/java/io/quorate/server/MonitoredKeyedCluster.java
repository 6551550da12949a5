package io.quorate.server;

import io.quorate.internal.sockets.FreePorts;
import io.quorate.locks.Coordinator;
import io.quorate.node.ClusterConfig;
import io.quorate.node.NodeConfig;
import io.quorate.node.RaftNode;
import io.quorate.server.monitoring.MonitoringServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;

/**
 * Members with keys and {@code /metrics} in this JVM, of which only member 1 leads. Each key has a
 * file of settings and a list of its own. The clients' keys are named after their rights.
 */
final class MonitoredKeyedCluster implements AutoCloseable {
    private final Path home;
    private final int size;
    private final List<Integer> ports;                   // of the members, then of their metrics
    private final List<AutoCloseable> started = new ArrayList<>();
    private final StringBuilder list = new StringBuilder();
    private final StringBuilder shared = new StringBuilder("cluster.id = 1\nstorage = memory\n");

    MonitoredKeyedCluster(final Path home, final int size, final String settings)
            throws IOException {
        this.home = home;
        this.size = size;
        ports = FreePorts.find(2 * size);
        shared.append(settings).append('\n');
        for (int id = 1; id <= size; id++) {
            list.append(Run.of("keygen", home + "/m" + id + ".key", "member", "" + id).out());
            shared.append("member." + id + " = 127.0.0.1:" + ports.get(id - 1) + "\npriority." + id
                    + " = " + (id == 1 ? 1 : 0) + "\n");
        }
        for (final String right : List.of("read", "write")) {
            list.append(Run.of("keygen", home + "/" + right + ".key", right).out());
        }
        for (int id = 1; id <= size; id++) {
            final NodeConfig config = ClusterConfig.load(file("m" + id)).node(id).build();
            final RaftNode node = RaftNode.launch(config, Coordinator.create());
            started.add(node);
            final MonitoringServer server = new MonitoringServer("127.0.0.1:" + metricsPort(id));
            started.add(server);
            server.watch(config, List.of(node));
        }
    }

    /** The settings of that key's holder. */
    Path file(final String key) throws IOException {
        final Path file = home.resolve(key + ".properties");
        return Files.exists(file) ? file : Files.writeString(file, shared + "security.key = "
                + home.resolve(key + ".key") + "\nsecurity.keys = "
                + Files.writeString(home.resolve(key + ".list"), list) + "\n");
    }

    /** Gives a member the full list, but for the names that match the pattern. */
    void listAllBut(final int member, final String names) throws IOException {
        Files.move(Files.writeString(home.resolve("next"),
                list.toString().replaceAll("(?m)^\\S+ (" + names + ") .*\n", "")),
                home.resolve("m" + member + ".list"), StandardCopyOption.ATOMIC_MOVE);
    }

    private int metricsPort(final int member) {
        return ports.get(size + member - 1);
    }

    /** The metrics of all members. */
    String scrape() {
        return IntStream.rangeClosed(1, size)
                .mapToObj(id -> Http.get(metricsPort(id), "/metrics").body())
                .collect(Collectors.joining());
    }

    /** The sum of a metric over all members. */
    long sum(final String metric) {
        return scrape().lines().filter(line -> line.startsWith("quorate_" + metric + "{"))
                .mapToLong(line -> Long.parseLong(line.replaceAll(".* ", ""))).sum();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(started);
    }
}
