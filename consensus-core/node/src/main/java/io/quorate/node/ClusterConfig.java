package io.quorate.node;

import io.quorate.Internal;
import io.quorate.node.config.Settings;
import io.quorate.node.config.SettingsFile;
import io.quorate.port.Durability;
import io.quorate.security.Keyring;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * The description of a cluster that its members and its clients share. Immutable; each method that
 * sets something returns a copy.
 * <pre>
 *   ClusterConfig cluster = ClusterConfig.of(1, "alpha:9001", "beta:9001", "gamma:9001");
 *   RaftNode node = RaftNode.launch(cluster.node(2).directory(path).build(), stateMachine);
 *   QuorateClient client = QuorateClient.connect(cluster);
 * </pre>
 * If all members have addresses, the link is {@link Link#TCP} unless it is set. So a member needs
 * its port for both UDP and TCP. All other defaults are those of docs/reference/settings.md.
 */
public final class ClusterConfig {
    private final NodeConfigBuilder settings;            // never changed, never handed out

    private ClusterConfig(final NodeConfigBuilder settings) {
        this.settings = settings;
    }

    /**
     * Describes a cluster with the members 1, 2, 3 and so on.
     *
     * @param clusterId the same for all members and clients, different between clusters
     * @param addresses {@code host:port} of each member, in the order of their ids
     */
    public static ClusterConfig of(final long clusterId, final String... addresses) {
        final NodeConfigBuilder settings = linked().cluster(clusterId);
        for (int i = 0; i < addresses.length; i++) {
            settings.member(i + 1, addresses[i]);
        }
        return new ClusterConfig(settings);
    }

    /**
     * Reads the description from a {@code .properties} file. A member's own file will do: its
     * {@code directory} is ignored, and {@link #node} replaces its {@code member.id}.
     *
     * @throws ConfigException naming file, line, key and remedy
     */
    public static ClusterConfig load(final Path file) {
        return SettingsFile.read(file).without(Settings.DIRECTORY).load(settings -> {
            var _ = settings.copy().forClient().build();
            return new ClusterConfig(settings.linkByDefault());
        });
    }

    /**
     * Reads one member's configuration file, as {@code quorate node} does. Only the default of
     * {@code detector.link} differs from {@link NodeConfig#load}.
     *
     * @throws ConfigException naming file, line, key and remedy
     */
    public static NodeConfig loadNode(final Path file) {
        return SettingsFile.read(file).load(settings -> settings.linkByDefault().build());
    }

    private static NodeConfigBuilder linked() {
        return NodeConfig.builder().linkByDefault();
    }

    /** Adds a member or changes its address, which may be empty if the transport needs none. */
    public ClusterConfig member(final int id, final String address) {
        return with(copy -> copy.member(id, address));
    }

    /** Adds a member that receives the log and never votes, or changes its address. */
    public ClusterConfig observer(final int id, final String address) {
        return with(copy -> copy.observer(id, address));
    }

    /** Sets {@code transport}: {@code aeron-udp} by default. */
    public ClusterConfig transport(final String name) {
        return with(copy -> copy.transport(name));
    }

    /** Sets {@code storage}: {@code mapped} by default, or {@code chronicle} or {@code memory}. */
    public ClusterConfig storage(final String name) {
        return with(copy -> copy.storage(name));
    }

    /** Sets {@code durability}: what an acknowledged command survives. */
    public ClusterConfig durability(final Durability durability) {
        return with(copy -> copy.durability(durability));
    }

    /** Sets {@code detector.link}. */
    public ClusterConfig link(final Link link) {
        return with(copy -> copy.link(link));
    }

    /** Sets keys and modes. Each member and each client has a keyring of its own. */
    public ClusterConfig security(final Keyring keys) {
        return with(copy -> copy.security(keys));
    }

    /**
     * Sets any key of docs/reference/settings.md, as a file does.
     *
     * @throws ConfigException if there is no such key; the value is checked when it is used
     */
    public ClusterConfig set(final String key, final String value) {
        return with(copy -> copy.set(key, value));
    }

    private ClusterConfig with(final Consumer<NodeConfigBuilder> change) {
        final NodeConfigBuilder copy = settings.copy();
        change.accept(copy);
        return new ClusterConfig(copy);
    }

    /** Whether any member is listed. A client with {@code transport.tcp.connect} needs none. */
    @Internal
    public boolean listsMembers() {
        return settings.listsMembers();
    }

    /**
     * Returns a builder for member {@code id}. Add the member's own settings, such as its
     * directory.
     */
    public NodeConfigBuilder node(final int id) {
        return settings.copy().self(id);
    }

    /**
     * Returns the client's settings, in the form that {@code ShardedClient.connect} takes.
     *
     * @throws ConfigException naming key and remedy
     */
    public NodeConfig client() {
        return settings.copy().forClient().build();
    }
}
