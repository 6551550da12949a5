package io.quorate.peers.etcd;

import io.quorate.benchmarks.process.ChildProcess;
import io.quorate.benchmarks.process.ProgramFinder;
import io.quorate.peers.PeerConfig;
import io.quorate.port.Durability;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One member of etcd, across restarts. */
final class EtcdProcess extends ChildProcess {
    private static final String PROGRAM = "etcd";
    private static final int PORTS = 2;

    /** A member that does not run yet; {@code ports} are those of all members. */
    EtcdProcess(final PeerConfig config, final int node, final List<Integer> ports) {
        super("etcd's node " + node, config.host(node).command(words(config, node, ports)),
                config.directory().resolve("node-" + node + ".log"));
    }

    /** Where the program is, if it is on the PATH. */
    static Optional<Path> program() {
        return ProgramFinder.find(PROGRAM);
    }

    /** Returns how many TCP ports a cluster of {@code members} members needs. */
    static int ports(final int members) {
        return members * PORTS;
    }

    static int clientPort(final List<Integer> ports, final int node) {
        return ports.get(node * PORTS);
    }

    private static String peerUrl(final PeerConfig config, final List<Integer> ports,
            final int node) {
        return "http://" + config.host(node).address() + ":" + ports.get(node * PORTS + 1);
    }

    private static List<String> words(final PeerConfig config, final int node,
            final List<Integer> ports) {
        final String clients =
                "http://" + config.host(node).address() + ":" + clientPort(ports, node);
        final List<String> words = new ArrayList<>(List.of(program().orElseThrow().toString(),
                "--name", "n" + node, "--data-dir", config.directory(node).toString(),
                "--listen-client-urls", clients, "--advertise-client-urls", clients,
                "--listen-peer-urls", peerUrl(config, ports, node),
                "--initial-advertise-peer-urls", peerUrl(config, ports, node),
                "--initial-cluster", IntStream.range(0, ports.size() / PORTS)
                        .mapToObj(member -> "n" + member + "=" + peerUrl(config, ports, member))
                        .collect(Collectors.joining(",")),
                "--initial-cluster-state", "new",
                "--heartbeat-interval", Integer.toString(config.heartbeatMs()),
                "--election-timeout", Integer.toString(config.electionTimeoutMs()),
                "--snapshot-count", "100000000",
                "--quota-backend-bytes", Long.toString(8L << 30),
                "--logger", "zap", "--log-level", "fatal"));
        if (config.durability() != Durability.FSYNC) {
            words.add("--unsafe-no-fsync");
        }
        return words;
    }
}
