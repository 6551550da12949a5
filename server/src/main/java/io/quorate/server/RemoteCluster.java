package io.quorate.server;

import io.quorate.Internal;
import io.quorate.client.ClientBuilder;
import io.quorate.client.QuorateClient;
import io.quorate.node.ClusterConfig;
import io.quorate.node.ConfigException;
import io.quorate.node.NodeConfig;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.shard.ShardConfig;
import io.quorate.shard.ShardedClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A running cluster that a file describes: a member's configuration, or any file that has
 * {@code cluster.id}, {@code transport} and {@code member.N}. Clients also take the settings of the
 * transport and of {@code detector.link} from it. Immutable.
 */
public final class RemoteCluster {
    private final Path file;
    private final NodeConfig config;

    private RemoteCluster(final Path file, final NodeConfig config) {
        this.file = file;
        this.config = config;
    }

    /**
     * Reads the cluster's description from {@code file}.
     *
     * @throws BadInputException if the file is invalid
     */
    public static RemoteCluster of(final Path file) {
        try {
            return new RemoteCluster(file, ClusterConfig.load(file).client());
        } catch (final ConfigException e) {
            throw new BadInputException(e.getMessage(), e);
        }
    }

    /** The file that describes the cluster. */
    public Path file() {
        return file;
    }

    /** All members that the file names. */
    public List<Peer> members() {
        return config.members();
    }

    /** Whether the file lists this member as an observer. */
    public boolean isObserver(final Peer member) {
        return config.roles().observers().contains(member.id());
    }

    /** Whether the file turns security on. */
    @Internal
    public boolean hasKeys() {
        return config.keyring().isOn();
    }

    /** The name of the transport. */
    public String transport() {
        return config.wire().transport();
    }

    /** Returns the number of shards; 1 for an unsharded cluster. */
    public int shards() {
        return config.shards();
    }

    /** A builder for a client of this cluster, still without members; connect adds them. */
    public ClientBuilder client() {
        return client(0);
    }

    /**
     * Returns a client builder for {@code shard}, counted from 0, without any members yet. In a
     * sharded cluster it has no liveness links, as each shard's client would need its own.
     */
    @Internal
    public ClientBuilder client(final int shard) {
        return ShardConfig.client(config, shard)
                .link(shards() == 1 ? config.wire().link() : NodeConfig.Wire.NO_LINK);
    }

    /**
     * Connects a client of all shards that asks only this member.
     *
     * @throws TransportException if the member's address cannot be used
     */
    @Internal
    public ShardedClient connectTo(final Peer member, final Duration timeout) {
        try {
            return ShardedClient.connect(config, List.of(member),
                    client -> client.callTimeout(timeout).onlyListedMembers());
        } catch (final ConfigException e) {
            throw new BadInputException(e.getMessage(), e);
        }
    }

    /**
     * Connects a client of all shards to those members.
     *
     * @throws BadInputException if the settings or an address cannot be used
     */
    @Internal
    public ShardedClient connectToAll(final List<Peer> members, final Duration timeout) {
        try {
            return ShardedClient.connect(config, members, client -> client.callTimeout(timeout));
        } catch (final ConfigException | TransportException e) {
            throw new BadInputException(e.getMessage(), e);
        }
    }

    /**
     * Adds {@code members} to the builder {@code client}, and connects it.
     *
     * @throws BadInputException if the settings or an address cannot be used
     */
    public static QuorateClient connect(final ClientBuilder client, final List<Peer> members) {
        members.forEach(member -> client.member(member.id(), member.address()));
        try {
            return client.connect();
        } catch (final ConfigException | TransportException e) {
            throw new BadInputException(e.getMessage(), e);
        }
    }
}
