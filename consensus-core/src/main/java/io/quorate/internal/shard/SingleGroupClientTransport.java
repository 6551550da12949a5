package io.quorate.internal.shard;

import io.quorate.internal.node.config.Adapters;
import io.quorate.port.ClientTransport;
import io.quorate.port.Transport;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory;
import java.util.List;

/**
 * Connects the client of one group to the members. They listen by the id of their cluster, not by
 * that of the group, since all groups share their connections.
 */
public record SingleGroupClientTransport(long clusterId) implements TransportFactory {
    /** Returns no names, as this transport is passed to a client and never looked up by name. */
    @Override
    public List<String> names() {
        return List.of();
    }

    @Override
    public Transport open(final Settings settings) {
        throw new TransportException("this transport is for clients; a member has its own");
    }

    @Override
    public ClientTransport openClient(final Settings group) {
        return Adapters.openClient(group.withClusterId(clusterId));
    }
}
