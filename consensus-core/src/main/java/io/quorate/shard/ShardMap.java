package io.quorate.shard;

import io.quorate.internal.shard.ShardConfig;
import io.quorate.node.ConfigException;

/**
 * Says which shard has a key, and which Raft group a shard is. Clients of any version and language
 * must agree on both, so neither ever changes.
 *
 * <p>The shard of a key is its 64-bit FNV-1a hash, with its bits mixed by the finalizer of
 * MurmurHash3, without the sign, modulo the number of shards.
 */
public final class ShardMap {
    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private ShardMap() {
    }

    /** The shard of a key, from 0. */
    public static int shardOf(final byte[] key, final int shards) {
        long hash = FNV_OFFSET;
        for (final byte each : key) {
            hash = (hash ^ each & 0xff) * FNV_PRIME;
        }
        hash = (hash ^ hash >>> 33) * 0xff51afd7ed558ccdL;
        hash = (hash ^ hash >>> 33) * 0xc4ceb9fe1a85ec53L;
        return (int) (((hash ^ hash >>> 33) >>> 1) % shards);
    }

    /**
     * Returns the cluster id of a shard's Raft group. The id includes the shard count, so a client
     * or member with a wrong count reaches no group at all.
     * <pre>
     *  62           52          42                       0
     *  +-------------+-----------+-----------------------+
     *  | shards      | shard     | cluster.id            |
     *  +-------------+-----------+-----------------------+
     * </pre>
     *
     * @throws ConfigException if {@code cluster.id} has no room for a shard beside it
     */
    public static long groupId(final long clusterId, final int shard, final int shards) {
        return ShardConfig.groupId(clusterId, shard, shards);
    }
}
