package io.quorate.peers.adapter;

import io.quorate.port.Durability;
import io.quorate.results.peers.ComparedSystems;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Runs a node of a Raft library, which has no server of its own, as a process. */
public final class LibraryNodeProcess extends JvmNodeProcess {
    /** The resource in which the build records the libraries' versions. */
    public static final String VERSIONS = "/io/quorate/peers/versions.properties";

    private static final List<String> FLAGS = List.of("-Xms2g", "-Xmx2g", "-XX:+UseParallelGC",
            "-XX:-UsePerfData");
    private static final long PUBLISH_NS = TimeUnit.MILLISECONDS.toNanos(5);

    /** Creates the node that a process runs. */
    public interface NodeFactory {
        /** Returns a node that does not run yet; {@code endpoints} has those of all nodes. */
        PeerNode create(PeerSetup config, int node, List<String> endpoints, String layout);
    }

    /** A node that does not run yet. The method {@code main} of that class calls {@link #run}. */
    public LibraryNodeProcess(final Timeouts timeouts, final PeerSetup config, final int node,
            final List<String> endpoints, final String layout, final Class<?> main) {
        super(config, node, flags(timeouts, config, node), main, Stream.of(config.durability(),
                config.payload(), config.window(), config.heartbeatMs(),
                config.electionTimeoutMs(), config.keepsLog(), directory(config, node), node,
                String.join(",", endpoints), layout).map(Object::toString).toList());
    }

    private static Path directory(final PeerSetup config, final int node) {
        return config.host(node).directory(config.directory());
    }

    private static List<String> flags(final Timeouts timeouts, final PeerSetup config,
            final int node) {
        final List<String> flags = new ArrayList<>(FLAGS);
        // RocksDB unpacks its native library there, and a killed process cannot delete it.
        flags.add("-Djava.io.tmpdir=" + directory(config, node));
        timeouts.of(config).forEach((key, value) -> flags.add(timeouts.flag(key, value)));
        return flags;
    }

    /** Starts a node in this process, and publishes its status until the process is killed. */
    public static void run(final String[] arguments, final NodeFactory factory) {
        haltIfMainFails();
        final NodeStatus status = NodeStatus.in(Path.of(arguments[0]));
        final PeerSetup config = new PeerSetup(Durability.valueOf(arguments[1]),
                Integer.parseInt(arguments[2]), Integer.parseInt(arguments[3]),
                Integer.parseInt(arguments[4]), Integer.parseInt(arguments[5]),
                Boolean.parseBoolean(arguments[6]), Path.of(arguments[7]));
        final PeerNode node = factory.create(config, Integer.parseInt(arguments[8]),
                List.of(arguments[9].split(",")), arguments[10]);
        node.start();
        while (node.isAlive()) {
            status.term(node.term());
            status.applied(node.applied());
            status.leads(node.isLeader());
            LockSupport.parkNanos(PUBLISH_NS);
        }
    }

    /** Returns the line that names the version of a library, by its key in the build's record. */
    public static String describeVersion(final String library) {
        try (InputStream in = LibraryNodeProcess.class.getResourceAsStream(VERSIONS)) {
            final Properties versions = new Properties();
            versions.load(in);
            return ComparedSystems.VERSION + versions.getProperty(library) + "\n\n";
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read " + VERSIONS, e);
        }
    }
}
