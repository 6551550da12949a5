package io.quorate.peers.zookeeper;

import io.quorate.peers.adapter.JvmNodeProcess;
import io.quorate.peers.adapter.KeyValueClient;
import io.quorate.peers.adapter.MultiProcessPeer;
import io.quorate.peers.adapter.PeerSetup;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;

/** ZooKeeper with a process for each server, and its own client over TCP. */
public final class ZooKeeperMultiProcessPeer extends MultiProcessPeer<JvmNodeProcess>
        implements
            KeyValueClient.Source {
    private static final List<String> FLAGS = List.of("-Xms2g", "-Xmx2g", "-XX:+UseParallelGC",
            "-XX:-UsePerfData");

    private final ZooKeeperSettings settings;
    private final ZooKeeperClient.Commands client;

    /** Starts the processes and connects the client. */
    public ZooKeeperMultiProcessPeer(final PeerSetup config, final String layout) {
        settings = new ZooKeeperSettings(config, endpoints(config, ZooKeeperSettings.PORTS),
                layout.equals(LAYOUT));
        for (int node = 0; node < NODES; node++) {
            final Path file = EnsembleMember.configure(settings, node,
                    JvmNodeProcess.beside(config, node, ""));
            start(new JvmNodeProcess(config, node, FLAGS, EnsembleMember.class,
                    List.of(file.toString())));
        }
        client = new ZooKeeperClient.Commands(settings, awaitLeader("ZooKeeper's processes"));
    }

    @Override
    public boolean send(final DirectBuffer command, final int offset, final int length) {
        client.send(command.getLong(offset), bytes(command, offset, length));
        return true;
    }

    @Override
    public void poll(final LongConsumer onAnswer) {
        client.poll(onAnswer);
    }

    /** Spreads the clients over the servers, each of which answers reads from its own copy. */
    @Override
    public KeyValueClient connect(final int number) {
        return new ZooKeeperClient(settings.forClients(number % NODES), settings.sessionMs());
    }

    @Override
    public String describeSettings() {
        return settings.describe() + nodes.getFirst().describeJvm();
    }

    @Override
    public void close() {
        client.close();
        super.close();
    }
}
