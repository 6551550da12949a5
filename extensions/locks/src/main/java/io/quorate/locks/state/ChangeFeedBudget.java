package io.quorate.locks.state;

import io.quorate.locks.protocol.WatchedKeys;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Counts the memory of feeds, without their changes. Feeds with subscribers count towards
 * {@code max-state}. Idle ones are a cache of fixed size, so the sizes belong to the log's format.
 * Remove a feed before its subscribers change, and add it again afterwards.
 */
final class ChangeFeedBudget {
    private static final long IDLE_BYTES_MAX = 4 << 20;
    private static final long FEED_BYTES = 1536;
    private static final long BYTES_PER_KEY_BYTE = 4;
    private static final long SUBSCRIBER_BYTES = 256;
    /** What members of wire version 5 need for each byte of a feed's keys, and once more. */
    private static final long OLD_BYTES_PER_KEY_BYTE = 256;

    private final NavigableMap<Long, KeyChangeFeed> idle = new TreeMap<>();
    private final BooleanSupplier hasVersion6;
    private long idleBytes;
    private long usedBytes;
    private long oldUsedBytes;

    ChangeFeedBudget(final BooleanSupplier hasVersion6) {
        this.hasVersion6 = hasVersion6;
    }

    void add(final KeyChangeFeed feed) {
        count(feed, 1);
        if (feed.idleSince != 0) {
            idle.put(feed.idleSince, feed);
        }
    }

    void remove(final KeyChangeFeed feed) {
        count(feed, -1);
        idle.remove(feed.idleSince);
    }

    private void count(final KeyChangeFeed feed, final int sign) {
        final long bytes = sign * bytesOf(feed.keys, feed.subscribers.size());
        if (feed.idleSince != 0) {
            idleBytes += bytes;
        } else {
            usedBytes += bytes;
            oldUsedBytes += sign * oldBytesOf(feed.keys);
        }
    }

    private static long bytesOf(final WatchedKeys keys, final int subscribers) {
        return FEED_BYTES + BYTES_PER_KEY_BYTE * keys.bytes().length
                + SUBSCRIBER_BYTES * subscribers;
    }

    private static long oldBytesOf(final WatchedKeys keys) {
        return OLD_BYTES_PER_KEY_BYTE * (keys.bytes().length + 1);
    }

    /** The most that one subscription adds to {@link #usedBytes}. */
    long addedBytes(final WatchedKeys keys) {
        return hasVersion6.getAsBoolean() ? bytesOf(keys, 1) : oldBytesOf(keys);
    }

    long usedBytes() {
        return hasVersion6.getAsBoolean() ? usedBytes : oldUsedBytes;
    }

    /** The feed that has been idle longest if the cache is overfull; otherwise null. */
    KeyChangeFeed nextToEvict() {
        return idleBytes > IDLE_BYTES_MAX ? idle.firstEntry().getValue() : null;
    }

    void clear() {
        idle.clear();
        idleBytes = 0;
        usedBytes = 0;
        oldUsedBytes = 0;
    }
}
