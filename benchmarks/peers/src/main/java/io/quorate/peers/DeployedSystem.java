package io.quorate.peers;

import io.quorate.peers.adapter.KeyValueClient;
import io.quorate.peers.adapter.Timeouts;
import io.quorate.peers.aeron.AeronSettings;
import io.quorate.peers.etcd.EtcdPeer;
import io.quorate.peers.jraft.JRaftTimeouts;
import io.quorate.peers.quorate.QuorateMultiProcessPeer;
import io.quorate.peers.ratis.RatisSettings;
import io.quorate.peers.zookeeper.ZooKeeperSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The systems that run as processes under the suite's control, and so can be paused and cut off.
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

    /** Returns the timeouts that the system's adapter advises and applies. */
    Timeouts timeouts() {
        return switch (this) {
            case QUORATE -> QuorateMultiProcessPeer.TIMEOUTS;
            case AERON_CLUSTER -> AeronSettings.TIMEOUTS;
            case ETCD -> EtcdPeer.TIMEOUTS;
            case ZOOKEEPER -> ZooKeeperSettings.TIMEOUTS;
            case RATIS -> RatisSettings.TIMEOUTS;
            case SOFAJRAFT -> JRaftTimeouts.TIMEOUTS;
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
}
