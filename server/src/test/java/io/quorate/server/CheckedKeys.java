package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.locks.Store;
import io.quorate.shard.ShardMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Raises a counter in one shard's store by compare-and-set, and puts, lists and deletes keys. */
final class CheckedKeys {
    /** Every key with this prefix, except for the counter, is put once and removed once. */
    static final String PREFIX = "watched/";
    private static final String COUNTER = PREFIX + "counter";

    private final Set<String> won = ConcurrentHashMap.newKeySet();
    private final int shard;
    private final long first;

    CheckedKeys(final int shard, final Store store) {
        this.shard = shard;
        first = readCount(store);
    }

    static String keyIn(final int shard, final String stem) {
        return ShardMap.keyIn(stem, shard, JournalCluster.SHARDS);
    }

    static String counterIn(final int shard) {
        return keyIn(shard, COUNTER);
    }

    static boolean isCounter(final String key) {
        return key.startsWith(COUNTER);
    }

    long readCount(final Store store) {
        return store.get(counterIn(shard)).map(Long::parseLong).orElse(0L);
    }

    static Map<String, String> readAll(final Store store) {
        return store.list(PREFIX).stream()
                .collect(Collectors.toMap(key -> key, key -> store.get(key).orElseThrow()));
    }

    static String next(final String count) {
        return Long.toString(count == null ? 1 : Long.parseLong(count) + 1);
    }

    /** Tries to raise the counter. Several threads race for each value. */
    void step(final Store store) {
        final long acknowledged = acknowledged();
        final String seen = store.get(counterIn(shard)).orElse(null);
        final String next = next(seen);
        assertTrue(Long.parseLong(next) > acknowledged, "read " + seen + " after " + acknowledged);
        if (store.compareAndSet(counterIn(shard), seen, next)) {
            assertTrue(won.add(next), "two writers have set the counter to " + next);
            final String key = keyIn(shard, PREFIX + "item/" + next);
            assertTrue(store.putIfAbsent(key, next), key + " was there before its put");
            assertTrue(store.list(PREFIX).contains(key), key + " is not listed");
            assertTrue(store.delete(key), key + " was gone before its removal");
        }
    }

    /** The value that the acknowledged writes add up to. */
    long acknowledged() {
        return first + won.size();
    }
}
