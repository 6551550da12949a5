package io.quorate.peers.jraft;

import io.quorate.peers.adapter.LibraryNodeProcess;
import io.quorate.peers.adapter.MultiProcessPeer;
import io.quorate.peers.adapter.PeerSetup;
import io.quorate.results.run.PeerSeries;
import java.util.List;
import java.util.function.LongConsumer;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/** SOFAJRaft with a process for each member, and a client over its own RPC. */
public final class JRaftMultiProcessPeer extends MultiProcessPeer<LibraryNodeProcess> {
    private final String settings;
    private final JRaftClient client;

    /** Starts the processes and connects the client. */
    public JRaftMultiProcessPeer(final PeerSetup config) {
        final List<String> endpoints = endpoints(config, 1);
        for (int node = 0; node < NODES; node++) {
            start(new LibraryNodeProcess(JRaftTimeouts.TIMEOUTS, config, node, endpoints,
                    PeerSeries.ONLY_LAYOUT, JRaftMember.class));
        }
        awaitLeader("SOFAJRaft's processes");
        client = new JRaftClient(config, JRaftMember.members(endpoints));
        settings = new JRaftMember(config, 0, endpoints).describeSettings() + client.describe();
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
        return settings + nodes.getFirst().describeJvm();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(client, super::close);
    }
}
