package io.quorate.peers.ratis;

import io.quorate.peers.adapter.LocallyStartedPeer;
import io.quorate.peers.adapter.PeerSetup;
import java.util.function.LongConsumer;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/** Ratis's servers in this JVM, with its own client over gRPC. */
public final class RatisPeer extends LocallyStartedPeer<RatisMember> {
    private final RatisSettings settings;
    private final RatisClient client;

    /** Starts the servers and makes the client. */
    public RatisPeer(final PeerSetup config, final String layout) {
        settings = new RatisSettings(config, endpoints(config, 1), layout);
        for (int node = 0; node < NODES; node++) {
            start(new RatisMember(settings, node));
        }
        client = new RatisClient(settings, awaitLeader("Ratis"), this::newestLeader);
    }

    @Override
    public boolean send(final DirectBuffer command, final int offset, final int length) {
        return client.send(command.getLong(offset), bytes(command, offset, length));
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
        CloseHelper.closeAll(client, super::close);
    }
}
