package io.quorate.internal.checkpoint;

import io.quorate.port.NodeState;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.zip.CRC32C;
import org.agrona.collections.LongArrayList;

/**
 * Tracks which items of one table differ from their records in the store. Items are restored in the
 * order in which they were added. One that comes and goes between two writes leaves no trace, so
 * memory stays bounded however rarely the store commits.
 *
 * <p>Until records are first written or restored, reports are ignored and allocate nothing.
 *
 * @param <T> identifies an item by {@code equals}
 */
public final class RecordSet<T> {
    private record Stored(long key, int crc) {
        static Stored of(final long key, final byte[] value) {
            final CRC32C crc = new CRC32C();
            crc.update(value);
            return new Stored(key, (int) crc.getValue());
        }

        /** Mixes key and value, so that swapped values change the sum. Part of the format. */
        long checksum() {
            final long first = key * 0x9E37_79B9_7F4A_7C15L + crc;
            final long second = (first ^ first >>> 30) * 0xBF58_476D_1CE4_E5B9L;
            return second ^ second >>> 27;
        }
    }

    private final RecordKind kind;
    private final Consumer<Consumer<T>> items;
    private final Function<T, byte[]> encoder;
    private final Function<byte[], T> restorer;
    private final Map<T, Stored> stored = new HashMap<>();
    private final LongArrayList removedKeys = new LongArrayList();
    private Set<T> changed;                              // null unless changes are tracked
    private long nextKey;
    private long checksum;

    /**
     * Creates the set of one table.
     *
     * @param items    visits all items, in the table's order
     * @param encoder  returns an item's record, in a new array
     * @param restorer adds a record's item to the table, and returns it
     */
    public RecordSet(final RecordKind kind, final Consumer<Consumer<T>> items,
            final Function<T, byte[]> encoder, final Function<byte[], T> restorer) {
        this.kind = kind;
        this.items = items;
        this.encoder = encoder;
        this.restorer = restorer;
        nextKey = kind.firstKey;
    }

    /** Whether changes must be reported. Ask first where naming an item would allocate. */
    public boolean isTracking() {
        return changed != null;
    }

    /** Notes that an item was added as the last one, or has changed in its place. */
    public void onChanged(final T item) {
        if (isTracking()) {
            changed.add(item);
        }
    }

    /** Notes that an item was removed. */
    public void onRemoved(final T item) {
        if (isTracking()) {
            changed.remove(item);
            final Stored old = stored.remove(item);
            if (old != null) {
                checksum -= old.checksum();
                removedKeys.addLong(old.key);
            }
        }
    }

    /** Writes what has changed, or all items if changes were not tracked; then tracks them. */
    void write(final NodeState.Changes target) {
        if (!isTracking()) {
            items.accept(item -> put(item, target));
            track();
            return;
        }
        for (int i = 0; i < removedKeys.size(); i++) {
            target.remove(removedKeys.getLong(i));
        }
        removedKeys.clear();
        if (!changed.isEmpty()) {
            changed.forEach(item -> put(item, target));
            track();                     // clear() would cost as much as the largest set so far
        }
    }

    private void put(final T item, final NodeState.Changes target) {
        final Stored old = stored.get(item);
        final long key = old == null ? nextKey++ : old.key;
        final byte[] value = encoder.apply(item);
        remember(item, Stored.of(key, value));
        target.put(key, value);
    }

    private void remember(final T item, final Stored record) {
        final Stored old = stored.put(item, record);
        checksum += record.checksum() - (old == null ? 0 : old.checksum());
    }

    /** Moves the records of its kind from {@code records} into the empty table. */
    void restore(final SortedMap<Long, byte[]> records) {
        final Map<Long, byte[]> own = records.subMap(kind.firstKey, kind.endKey);
        own.forEach((key, value) -> {
            remember(restorer.apply(value), Stored.of(key, value));
            nextKey = key + 1;
        });
        own.clear();
    }

    /** Tracks changes from the table's present state on. */
    void track() {
        changed = new LinkedHashSet<>();
    }

    /** Forgets what the store has, and stops tracking. */
    void forget() {
        changed = null;
        stored.clear();
        removedKeys.clear();
        checksum = 0;
    }

    /** The sum of {@link #checksumOf} all records, once the changes are written. */
    long checksum() {
        return checksum;
    }

    static long checksumOf(final long key, final byte[] value) {
        return Stored.of(key, value).checksum();
    }
}
