package io.quorate.internal.node.snapshots;

import io.quorate.internal.raft.ClusterIdentity;
import io.quorate.internal.raft.Raft;
import io.quorate.port.Snapshot;
import io.quorate.port.Storage;
import io.quorate.raft.Configuration;
import org.agrona.DirectBuffer;

/**
 * Decides whether a state machine's own store belongs to this member's log. The cluster's identity
 * tells clusters, shards and restored clusters apart. Within a cluster, the index and term of the
 * store's last entry tell histories apart, because no term is used twice.
 */
final class StoreOriginCheck {
    private static final String EMPTY_IT = "empty the store so that the member rebuilds it";

    private final long clusterId;
    private final Storage storage;
    private final Raft raft;

    StoreOriginCheck(final long clusterId, final Storage storage, final Raft raft) {
        this.clusterId = clusterId;
        this.storage = storage;
        this.raft = raft;
    }

    /**
     * Returns whether the log continues the store; if not, a snapshot must replace its content.
     *
     * @param configuration the store's last one, encoded; empty if it has none
     * @throws IllegalStateException if the store is of another cluster or history. Another
     *     cluster's is refused however old it is, as it may be that cluster's only copy
     */
    boolean mayContinue(final long storedClusterId, final DirectBuffer configuration,
            final long index, final long term) {
        final long identity = configuration.capacity() == 0 ? ClusterIdentity.UNKNOWN
                : Configuration.decode(configuration, 0, configuration.capacity())
                        .clusterIdentity();
        final long ownIdentity = raft.configuration().clusterIdentity();
        requireOwnCluster(storedClusterId == clusterId && (identity == ownIdentity
                || identity == ClusterIdentity.UNKNOWN || ownIdentity == ClusterIdentity.UNKNOWN));
        if (index < storage.log().firstIndex() - 1
                || index > raft.lastIndex() && raft.repair().isUnderWay()) {
            return false;
        }
        require(index <= raft.lastIndex(), "contains entry " + index + ", but the log ends with"
                + " entry " + raft.lastIndex() + ", which can happen after a restore from a backup,"
                + " a recovery or the loss of a disk; copy what you need from the store, then "
                + EMPTY_IT);
        if (isCoveredBySnapshot(index)) {
            if (identity != ownIdentity) {
                return false;                    // the log's identity at that entry is not known
            }
        } else {
            requireOwnCluster(identity == raft.membership().asOf(index).clusterIdentity());
        }
        require(term == raft.compaction().termAt(index), "belongs to another history: its entry "
                + index + " differs from the one in the log, which can happen after a recovery;"
                + " copy what you need from the store, then " + EMPTY_IT);
        return true;
    }

    private boolean isCoveredBySnapshot(final long index) {
        final Snapshot newest = storage.snapshots().newest();
        return newest != null && index <= newest.lastIndex();
    }

    private static void requireOwnCluster(final boolean isOwn) {
        require(isOwn, "belongs to another cluster or shard than the member's log (a restored"
                + " backup counts as another cluster); give the member its own store, or "
                + EMPTY_IT);
    }

    static void require(final boolean holds, final String problem) {
        if (!holds) {
            throw new IllegalStateException("the state machine's store " + problem);
        }
    }
}
