package io.quorate.internal.abilities;

import org.agrona.DirectBuffer;

/**
 * One shard of a cluster, and which keys it has. {@code ShardMap} describes the hash.
 *
 * @param number from 0
 * @param count  how many shards the cluster has
 */
public record Shard(int number, int count) {
    /** That of a cluster without shards, which has every key. */
    public static final Shard ONLY = new Shard(0, 1);

    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    /** Returns the number of a key's shard. */
    public static int numberOf(final byte[] key, final int count) {
        long hash = FNV_OFFSET;
        for (final byte each : key) {
            hash = add(hash, each);
        }
        return numberOf(hash, count);
    }

    private static long add(final long hash, final byte next) {
        return (hash ^ next & 0xff) * FNV_PRIME;
    }

    private static int numberOf(final long fnvHash, final int count) {
        long hash = (fnvHash ^ fnvHash >>> 33) * 0xff51afd7ed558ccdL;
        hash = (hash ^ hash >>> 33) * 0xc4ceb9fe1a85ec53L;
        return (int) (((hash ^ hash >>> 33) >>> 1) % count);
    }

    /**
     * Returns why a key or a lock's name does not belong here; null if it does. Only a refusal
     * allocates.
     *
     * @param what "key" or "lock", for the message
     */
    public String refusalOf(final String what, final DirectBuffer name, final int offset,
            final int length) {
        long hash = FNV_OFFSET;
        for (int i = 0; i < length; i++) {
            hash = add(hash, name.getByte(offset + i));
        }
        final int home = numberOf(hash, count);
        return home == number ? null : "the " + what + " belongs to shard " + home + " of " + count
                + ", not to shard " + number + "; use the client of that shard, or a name from"
                + " ShardMap.keyIn";
    }
}
