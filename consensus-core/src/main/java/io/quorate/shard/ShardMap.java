package io.quorate.shard;

import io.quorate.internal.abilities.Shard;
import io.quorate.internal.shard.ShardConfig;
import io.quorate.node.ConfigException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * Says which shard has a key, and which Raft group a shard is. Clients of any version and language
 * must agree on both, so neither ever changes.
 *
 * <p>The shard of a key is its 64-bit FNV-1a hash, with its bits mixed by the finalizer of
 * MurmurHash3, without the sign, modulo the number of shards.
 */
public final class ShardMap {
    private ShardMap() {
    }

    /** The shard of a key, from 0. */
    public static int shardOf(final byte[] key, final int shards) {
        return Shard.numberOf(key, shards);
    }

    /**
     * Returns a key or a lock's name that belongs to {@code shard}: the first of {@code stem#0},
     * {@code stem#1} and so on that does. The same arguments always give the same name.
     *
     * @throws IndexOutOfBoundsException if there is no such shard
     */
    public static String keyIn(final String stem, final int shard, final int shards) {
        Objects.checkIndex(shard, shards);
        int suffix = 0;
        while (shardOf((stem + "#" + suffix).getBytes(StandardCharsets.UTF_8), shards) != shard) {
            suffix++;
        }
        return stem + "#" + suffix;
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
