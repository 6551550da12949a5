package io.quorate.server.client;

import io.quorate.client.ClientBuilder;
import io.quorate.client.QuorateClient;
import io.quorate.internal.node.config.Adapters;
import io.quorate.internal.operator.AdminClient;
import io.quorate.internal.shard.ShardConfig;
import io.quorate.internal.sockets.TcpSettings;
import io.quorate.node.ClientConfig;
import io.quorate.node.ClusterConfig;
import io.quorate.node.ConfigException;
import io.quorate.node.NodeConfig;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.server.cli.BadInputException;
import io.quorate.shard.ShardedClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A running cluster that a file describes: a member's configuration, or any file that has
 * {@code cluster.id}, {@code transport} and {@code member.N}. Clients also take the settings of the
 * transport and of {@code detector.link} from it. Immutable.
 */
public final class RemoteCluster {
    private final Path file;
    private final ClusterConfig description;
    private final ClientConfig config;

    private RemoteCluster(final Path file, final ClusterConfig description) {
        this.file = file;
        this.description = description;
        config = description.client();
        Adapters.clientTransportOf(transport(), config.options());    // refuses a mismatch
    }

    /**
     * Reads the cluster's description from {@code file}.
     *
     * @throws BadInputException if the file is invalid
     */
    public static RemoteCluster of(final Path file) {
        try {
            final ClusterConfig loaded = ClusterConfig.load(file);
            final Map<String, String> options = loaded.client().options();
            return new RemoteCluster(file,
                    TcpSettings.isOffered(options) && !options.containsKey(TcpSettings.CLIENT)
                            ? loaded.set("transport." + TcpSettings.CLIENT, TcpSettings.AUTO)
                            : loaded);
        } catch (final ConfigException e) {
            throw new BadInputException(e.getMessage(), e);
        }
    }

    /**
     * Asks the cluster for its members if the file names only where to connect.
     *
     * @throws io.quorate.client.ClientException if no member answers in time
     */
    public RemoteCluster withMembers(final Duration timeout) {
        if (!members().isEmpty()) {
            return this;
        }
        try (QuorateClient client = connect(client().callTimeout(timeout), members())) {
            ClusterConfig listing = description;
            for (final Configuration.Member member : new AdminClient(client).discoverMembers()
                    .members()) {
                listing = member.isVoter() ? listing.member(member.id(), member.address())
                        : listing.observer(member.id(), member.address());
            }
            return new RemoteCluster(file, listing);
        }
    }

    /** Like {@link #withMembers(Duration)}, for callers that have no timeout of their own. */
    public RemoteCluster withMembers() {
        return withMembers(Duration.ofSeconds(30));
    }

    /** Whether clients reach all members through {@code transport.tcp.connect}. */
    public boolean hasEntrance() {
        return config.options().containsKey(TcpSettings.CONNECT);
    }

    /** Whether a client starts a media driver only when a member does not answer by TCP. */
    public boolean mayFallBack() {
        return Adapters.clientTransportOf(transport(), config.options())
                .equals(TcpSettings.AUTO);
    }

    /** Returns the member's TCP port for clients, if the file says that there is one. */
    public Optional<String> tcpPortOf(final Peer member) {
        return TcpSettings.portOf(transport(), config.options(), member.address());
    }

    /** The file that describes the cluster. */
    public Path file() {
        return file;
    }

    /** All members that the file names; none if it names only where to connect. */
    public List<Peer> members() {
        return config.members();
    }

    /** Whether the file lists this member as an observer. */
    public boolean isObserver(final Peer member) {
        return config.roles().observers().contains(member.id());
    }

    /** The member as the file describes it; null if it is not listed. */
    public Configuration.Member listed(final int id) {
        return members().stream().filter(member -> member.id() == id).findFirst().map(member -> {
            final MemberRole role = isObserver(member) ? MemberRole.OBSERVER : MemberRole.VOTER;
            return new Configuration.Member(id, 0, role, role, config.roles().priorities()
                    .getOrDefault(id, Configuration.DEFAULT_PRIORITY), member.address());
        }).orElse(null);
    }

    /** Whether the file turns security on. */
    public boolean hasKeys() {
        return config.keyring().isOn();
    }

    /** The name of the transport. */
    public String transport() {
        return config.transport();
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
    public ClientBuilder client(final int shard) {
        return ShardConfig.client(config, shard)
                .link(shards() == 1 ? config.ownLink() : NodeConfig.Wire.NO_LINK);
    }

    /**
     * Connects a client of all shards that asks only this member.
     *
     * @throws TransportException if the member's address cannot be used
     */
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
