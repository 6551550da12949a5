package io.quorate.peers.aeron;

import io.quorate.node.FreePorts;
import io.quorate.peers.MultiProcessPeer;
import io.quorate.peers.PeerConfig;
import java.util.List;
import java.util.function.LongConsumer;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/**
 * Aeron Cluster with a process for each member, and its own client over UDP. Each process has a
 * media driver of its own.
 */
public final class AeronMultiProcessPeer extends MultiProcessPeer<AeronProcess> {
    /** The names of its layouts. */
    public static final List<String> LAYOUTS = AeronThreadingLayout.labels(
            AeronThreadingLayout.BATCHES, AeronThreadingLayout.ONE_THREAD,
            AeronThreadingLayout.THREADS);

    private final LogPurger purger;
    private final ClusterClient client;

    /** Starts the processes and connects the client. */
    public AeronMultiProcessPeer(final PeerConfig config, final String layoutLabel) {
        final AeronThreadingLayout layout = AeronThreadingLayout.of(layoutLabel);
        final List<Integer> ports = FreePorts.find(AeronMember.ports(NODES));
        for (int node = 0; node < NODES; node++) {
            start(new AeronProcess(config, layout, node, ports));
        }
        awaitLeader("Aeron Cluster's processes");
        client = new ClusterClient(config, layout, ports, null);
        purger = config.keepsLog() ? null : new LogPurger(config);
    }

    @Override
    public boolean send(final DirectBuffer command, final int offset, final int length) {
        return client.send(command, offset, length);
    }

    @Override
    public void poll(final LongConsumer onAnswer) {
        client.poll(onAnswer);
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(purger, client);
        super.close();
    }
}
