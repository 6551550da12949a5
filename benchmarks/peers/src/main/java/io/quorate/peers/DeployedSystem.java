package io.quorate.peers;

import io.quorate.peers.aeron.AeronSettings;
import io.quorate.peers.etcd.EtcdPeer;
import io.quorate.peers.jraft.JRaftTimeouts;
import io.quorate.peers.quorate.QuorateMultiProcessPeer;
import io.quorate.peers.ratis.RatisSettings;
import io.quorate.peers.zookeeper.ZooKeeperSettings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The systems that run as processes under the suite's control, and so can be paused and cut off.
 * Each one's timeouts follow from one {@link ElectionTiming}, and a user can replace any of them.
 */
public enum DeployedSystem implements DeployedComparison.Contender {
    /** Quorate, with the settings of {@code examples/}. */
    QUORATE("quorate", "linearizable"),
    /** Aeron Cluster, which is no key-value store. */
    AERON_CLUSTER("aeron-cluster", ""),
    /** The etcd on the PATH. */
    ETCD("etcd", "linearizable"),
    /** Apache ZooKeeper. */
    ZOOKEEPER("zookeeper", "local to a server, so they may be stale"),
    /** Apache Ratis, which is a library and no key-value store. */
    RATIS("ratis", ""),
    /** SOFAJRaft, which is a library too. */
    SOFAJRAFT("sofajraft", "");

    /** Begins the names of the system properties by which a fork learns a user's timeouts. */
    private static final String PROPERTY = "quorate.peers.timeout.";

    private final String label;
    private final String reads;

    DeployedSystem(final String label, final String reads) {
        this.label = label;
        this.reads = reads;
    }

    /** Finds a system by its short name, or by that of its {@link #kind}. */
    static Optional<DeployedSystem> named(final String name) {
        return Stream.of(values())
                .filter(each -> List.of(each.label, each.kind().label()).contains(name))
                .findFirst();
    }

    @Override
    public String label() {
        return label;
    }

    @Override
    public PeerKind kind() {
        return switch (this) {
            case QUORATE -> PeerKind.QUORATE_DEPLOYED;
            case AERON_CLUSTER -> PeerKind.AERON_CLUSTER_DEPLOYED;
            case ETCD -> PeerKind.ETCD;
            case ZOOKEEPER -> PeerKind.ZOOKEEPER_DEPLOYED;
            case RATIS -> PeerKind.RATIS_DEPLOYED;
            case SOFAJRAFT -> PeerKind.SOFAJRAFT_DEPLOYED;
        };
    }

    /** Says what the reads of its {@link KeyValueClient} promise; empty if it has none. */
    String reads() {
        return reads;
    }

    /** Returns the system's own settings for a timing, by their own names. */
    Map<String, String> advised(final int heartbeatMs, final int timeoutMs) {
        return switch (this) {
            case QUORATE -> QuorateMultiProcessPeer.advisedTimeouts(heartbeatMs, timeoutMs);
            case AERON_CLUSTER -> AeronSettings.advisedTimeouts(heartbeatMs, timeoutMs);
            case ETCD -> EtcdPeer.advisedTimeouts(heartbeatMs, timeoutMs);
            case ZOOKEEPER -> ZooKeeperSettings.advisedTimeouts(heartbeatMs, timeoutMs);
            case RATIS -> RatisSettings.advisedTimeouts(timeoutMs);
            case SOFAJRAFT -> JRaftTimeouts.advised(heartbeatMs, timeoutMs);
        };
    }

    /** Throws if the system would refuse these timeouts, as far as the suite knows its rules. */
    void requireUsable(final Map<String, String> timeouts) {
        if (this == QUORATE) {
            QuorateMultiProcessPeer.requireUsable(timeouts);
        } else if (this == ETCD) {
            EtcdPeer.requireUsable(timeouts);
        }
    }

    /** Returns the timeouts with which this fork starts the system. */
    public Map<String, String> timeouts(final PeerConfig config) {
        final Map<String, String> timeouts =
                new LinkedHashMap<>(advised(config.heartbeatMs(), config.electionTimeoutMs()));
        timeouts.replaceAll((key, value) -> System.getProperty(property(key), value));
        return timeouts;
    }

    /** Returns the JVM flag that replaces one of the {@link #timeouts} in a fork. */
    String flag(final String key, final String value) {
        return "-D" + property(key) + "=" + value;
    }

    private String property(final String key) {
        return PROPERTY + label + "." + key;
    }
}
