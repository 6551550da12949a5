package io.quorate.transport.loopback;

import io.quorate.internal.loopback.LoopbackNetwork;
import io.quorate.port.ClientTransport;
import io.quorate.port.Lendable;
import io.quorate.port.Transport;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory;
import java.util.List;

/**
 * Opens the transport {@code loopback}, which connects members with the same {@code cluster.id} in
 * this JVM. It has no options and ignores addresses.
 */
public final class LoopbackTransportFactory implements TransportFactory, Lendable {
    /** The name of the transport. */
    public static final String NAME = "loopback";

    @Override
    public List<String> names() {
        return List.of(NAME);
    }

    @Override
    public ClientTransport openClient(final Settings settings) {
        return LoopbackNetwork.ofCluster(settings.clusterId())
                .openClient(settings.members().stream().map(Peer::id).toList());
    }

    @Override
    public Transport open(final Settings settings) {
        for (final String key : settings.options().keySet()) {
            throw new TransportException("transport." + key
                    + " is unknown to transport = loopback, which has no options; remove it");
        }
        return LoopbackNetwork.ofCluster(settings.clusterId())
                .open(settings.self(), settings.members().stream().map(Peer::id).toList());
    }
}
