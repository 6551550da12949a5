package io.quorate.node;

import io.quorate.internal.node.config.Adapters;
import io.quorate.internal.sockets.TcpSettings;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.security.Keyring;
import java.util.List;
import java.util.Map;

/**
 * What a client knows about its cluster. Get it from {@link ClusterConfig#client} or
 * {@link NodeConfig#client}. Timeouts and other choices of one client are set on its builder.
 *
 * @param clusterId the members' {@code cluster.id}
 * @param members   whom to ask first; may be empty with {@code transport.tcp.connect}
 * @param roles     the roles that the settings give those members
 * @param transport the members' transport
 * @param options   the keys under {@code transport.}
 * @param link      the members' {@code detector.link}
 * @param shards    Raft groups that the keys are spread over
 * @param keyring   the client's own key and the keys that it trusts
 */
public record ClientConfig(long clusterId, List<Peer> members, Roles roles, String transport,
        Map<String, String> options, String link, int shards, Keyring keyring)
        implements
            Connectable {

    /** Checks that there is somebody to ask, and that the members are distinct. */
    public ClientConfig {
        members = List.copyOf(members);
        options = Map.copyOf(options);
        if (!members.isEmpty() || !options.containsKey(TcpSettings.CONNECT)) {
            Roles.requireDistinct(members);
        }
    }

    @Override
    public ClientConfig client() {
        return this;
    }

    /**
     * The link by which the client watches the members. A TCP client needs none, because members
     * tell it of a new leader, and it may not even reach their own ports.
     *
     * @hidden
     */
    public String ownLink() {
        return Adapters.isTcpClient(transport, options) ? NodeConfig.Wire.NO_LINK : link;
    }
}
