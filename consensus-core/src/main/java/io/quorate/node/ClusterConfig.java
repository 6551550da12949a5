package io.quorate.node;

import io.quorate.internal.node.config.Settings;
import io.quorate.internal.node.config.SettingsFile;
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
 * The defaults are those of docs/reference/settings.md. With them, a member needs its port for both
 * UDP and TCP.
 */
public final class ClusterConfig implements Connectable {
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
        final NodeConfigBuilder settings = NodeConfig.builder().cluster(clusterId);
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
            var _ = settings.buildClient();              // so that a refusal names the file
            return new ClusterConfig(settings);
        });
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

    /**
     * Returns a builder for member {@code id}. Add the member's own settings, such as its
     * directory.
     */
    public NodeConfigBuilder node(final int id) {
        return settings.copy().self(id);
    }

    @Override
    public ClientConfig client() {
        return settings.buildClient();
    }
}
