package io.quorate.peers.quorate;

import io.quorate.client.ClientBuilder;
import io.quorate.client.QuorateClient;
import io.quorate.peers.adapter.PeerSetup;
import java.time.Duration;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;

/**
 * Quorate with its client over UDP: four network legs a command. The client has a session, so each
 * command is executed once even if it has to be sent again.
 */
public final class QuorateOverNetwork extends QuoratePeer {
    private final QuorateClient client;
    private final PendingCommandCounter commands;

    /** Starts the members, and a client that has its session. */
    public QuorateOverNetwork(final PeerSetup config) {
        super(config, "aeron-udp");
        rig.awaitLeader();
        commands = new PendingCommandCounter(config.window());
        final ClientBuilder builder =
                rig.client().inline(commands::onAnswer).window(commands.window());
        client = (config.keepsLog() ? builder
                : builder.responseTimeout(Duration.ofMillis(config.electionTimeoutMs()))).connect();
    }

    @Override
    public boolean send(final DirectBuffer command, final int offset, final int length) {
        return !commands.isFull() && commands.offered(
                client.offer(command.getLong(offset), command, offset, length));
    }

    @Override
    public void poll(final LongConsumer listener) {
        commands.reportTo(listener);
        rig.turn();
        rig.idle(client.doWork());
    }

    @Override
    public void close() {
        commands.reportTo(number -> {});
        client.close();
        rig.close();
    }
}
