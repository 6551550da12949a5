package io.quorate.node.config;

import io.quorate.node.ConfigException;
import java.util.List;

/**
 * An entry of {@code hold-entries} as a number: its index, and above that its shard plus one, or 0
 * if it names none. Internal.
 */
public final class HoldEntriesSettingCodec {
    private static final int INDEX_BITS = 48;
    private static final long INDEX_MASK = (1L << INDEX_BITS) - 1;

    private HoldEntriesSettingCodec() {
    }

    static long parse(final String text) {
        final int slash = text.indexOf('/');
        final long index = Long.parseLong(text.substring(slash + 1));
        return slash < 0 ? index
                : Long.parseLong(text.substring(0, slash)) + 1 << INDEX_BITS | index;
    }

    /**
     * Returns the {@code hold-entries} indexes that belong to one shard.
     *
     * @throws ConfigException if an entry names no shard
     */
    public static List<Long> ofShard(final List<Long> held, final int shard) {
        for (final long entry : held) {
            if (entry >>> INDEX_BITS == 0) {
                throw new ConfigException("hold-entries = " + entry + " names no shard; write shard"
                        + " and entry, such as " + shard + "/" + entry);
            }
        }
        return held.stream().filter(entry -> entry >>> INDEX_BITS == shard + 1)
                .map(entry -> entry & INDEX_MASK).toList();
    }

    /** Throws if an entry names a shard. For a member without shards. */
    public static void requireWithoutShard(final List<Long> held) {
        for (final long entry : held) {
            if (entry >>> INDEX_BITS != 0) {
                throw new ConfigException("hold-entries = " + ((entry >>> INDEX_BITS) - 1) + "/"
                        + (entry & INDEX_MASK) + " names a shard, and this node has none; write "
                        + (entry & INDEX_MASK) + " alone");
            }
        }
    }
}
