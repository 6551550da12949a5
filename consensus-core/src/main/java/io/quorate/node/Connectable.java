package io.quorate.node;

/** A configuration that tells a client how to reach a cluster. */
public sealed interface Connectable permits ClientConfig, ClusterConfig, NodeConfig {
    /**
     * Returns the settings for a client of this cluster.
     *
     * @throws ConfigException naming key and remedy
     */
    ClientConfig client();
}
