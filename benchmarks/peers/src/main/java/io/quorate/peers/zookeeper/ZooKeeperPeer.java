package io.quorate.peers.zookeeper;

import io.quorate.peers.adapter.LocallyStartedPeer;
import io.quorate.peers.adapter.PeerSetup;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;

/** ZooKeeper's servers in this JVM, with its own client over TCP. */
public final class ZooKeeperPeer extends LocallyStartedPeer<EnsembleMember> {
    private final ZooKeeperSettings settings;
    private final ZooKeeperClient.Commands client;

    /** Starts the servers and connects the client. */
    public ZooKeeperPeer(final PeerSetup config) {
        settings = new ZooKeeperSettings(config, endpoints(config, ZooKeeperSettings.PORTS), false);
        for (int node = 0; node < NODES; node++) {
            start(new EnsembleMember(
                    EnsembleMember.configure(settings, node, config.directory(node))));
        }
        client = new ZooKeeperClient.Commands(settings, awaitLeader("ZooKeeper"));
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

    @Override
    public String describeSettings() {
        return settings.describe();
    }

    @Override
    public void close() {
        client.close();
        super.close();
    }
}
