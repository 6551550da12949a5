package io.quorate.shard;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.ConfigException;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ShardMapTest {
    /** Stored data lies where these say: a change of them would lose it. */
    @Test
    void theShardOfAKeyNeverChanges() {
        assertEquals(0, ShardMap.shardOf("greeting".getBytes(UTF_8), 1));
        assertEquals(8, ShardMap.shardOf("greeting".getBytes(UTF_8), 12));
        assertEquals(7, ShardMap.shardOf(new byte[0], 12));
        assertEquals(40, ShardMap.shardOf("grün".getBytes(UTF_8), 48));
    }

    @Test
    void keysSpreadEvenly() {
        final int[] counts = new int[12];
        for (int i = 0; i < 120_000; i++) {
            counts[ShardMap.shardOf(("key-" + i).getBytes(UTF_8), counts.length)]++;
        }
        for (final int count : counts) {
            assertEquals(10_000, count, 500);
        }
    }

    @Test
    void eachShardOfEachClusterIsAGroupOfItsOwn() {
        final Set<Long> groups = new HashSet<>();
        for (final int shards : new int[] {1, 2, 12, 1024}) {
            for (final long cluster : new long[] {1, 2, (1L << 42) - 1}) {
                for (int shard = 0; shard < shards; shard++) {
                    final long group = ShardMap.groupId(cluster, shard, shards);
                    assertTrue(group > 0, group + " is no cluster id");
                    assertTrue(groups.add(group), "two groups share the id " + group);
                }
            }
        }
    }

    @Test
    void aClusterIdWithoutRoomForAShardIsRefused() {
        final ConfigException refusal =
                assertThrows(ConfigException.class, () -> ShardMap.groupId(1L << 42, 0, 12));
        assertTrue(refusal.getMessage().contains("choose one below 4398046511104"),
                refusal.getMessage());
    }
}
