package io.quorate.peers.ratis;

import io.quorate.peers.adapter.LibraryNodeProcess;
import io.quorate.peers.adapter.MultiProcessPeer;
import io.quorate.peers.adapter.PeerSetup;
import java.util.function.LongConsumer;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/** Ratis with a process for each server, and its own client over gRPC. */
public final class RatisMultiProcessPeer extends MultiProcessPeer<LibraryNodeProcess> {
    private final RatisSettings settings;
    private final RatisClient client;

    /** Starts the processes and makes the client. */
    public RatisMultiProcessPeer(final PeerSetup config, final String layout) {
        settings = new RatisSettings(config, endpoints(config, 1), layout);
        for (int node = 0; node < NODES; node++) {
            start(new LibraryNodeProcess(RatisSettings.TIMEOUTS, config, node, settings.endpoints(),
                    layout, RatisMember.class));
        }
        client = new RatisClient(settings, awaitLeader("Ratis's processes"), this::newestLeader);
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
        return settings.describe() + nodes.getFirst().describeJvm();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(client, super::close);
    }
}
