package io.quorate.kv;

import io.quorate.port.SnapshotView;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.agrona.DirectBuffer;

/**
 * The keys and values of a {@link KeyValueStore}. Keys are on the heap: in a hash table to be
 * found, and in a tree to be listed. Values are in {@link ValueBlocks}. Only a new key allocates.
 */
final class SortedTable {
    /** What a key takes beside its bytes: its objects in the hash table and in the tree. */
    private static final int KEY_OVERHEAD = 160;

    private final Map<StoredKey, StoredKey> byKey = new HashMap<>();
    private final NavigableSet<StoredKey> inOrder = new TreeSet<>();
    private final ValueBlocks values;
    private final StoredKey sought = new StoredKey();
    private KeyValueSnapshot view;                       // null unless a snapshot is being taken
    private long epoch;
    private long usedBytes;

    SortedTable(final ValueBlocks values) {
        this.values = values;
    }

    /** The memory that a key and its value take. */
    static long bytesFor(final int keyLength, final int valueLength) {
        return KEY_OVERHEAD + keyLength + ValueBlocks.bytesFor(valueLength);
    }

    /** The stored key with those bytes, or null. */
    StoredKey find(final DirectBuffer key, final int offset, final int length) {
        return byKey.get(sought.set(key, offset, length));
    }

    /** Inserts the key of the last unsuccessful {@link #find}, with an empty value. */
    StoredKey addMissed() {
        final StoredKey key = new StoredKey(sought);
        key.epoch = epoch;
        byKey.put(key, key);
        inOrder.add(key);
        usedBytes += bytesFor(key.length(), 0);
        return key;
    }

    void setValue(final StoredKey key, final DirectBuffer value, final int offset,
            final int length) {
        if (view == null && ValueBlocks.takeAsMuch(key.valueLength, length)) {
            values.overwrite(key.value, value, offset, length);
        } else {
            releaseValue(key);
            key.value = values.store(value, offset, length);
            usedBytes += ValueBlocks.bytesFor(length);
        }
        key.valueLength = length;
        key.epoch = epoch;
    }

    void remove(final StoredKey key) {
        releaseValue(key);
        byKey.remove(key);
        inOrder.remove(key);
        usedBytes -= bytesFor(key.length(), 0);
    }

    private void releaseValue(final StoredKey key) {
        usedBytes -= ValueBlocks.bytesFor(key.valueLength);
        if (view == null || !view.keepIfUnwritten(key)) {
            values.free(key.value, key.valueLength);
        }
    }

    /** All keys; not to be changed. */
    NavigableSet<StoredKey> keys() {
        return inOrder;
    }

    ValueBlocks values() {
        return values;
    }

    int size() {
        return byKey.size();
    }

    long usedBytes() {
        return usedBytes;
    }

    /** Returns a snapshot view of the table as it is now. Only one view may be open. */
    SnapshotView snapshot() {
        if (view != null) {
            throw new IllegalStateException("a view of this store is already open; close it first");
        }
        view = new KeyValueSnapshot(inOrder, values, epoch++, () -> view = null);
        return view;
    }

    /** Removes all keys, and ends a view that is open. */
    void clear() {
        if (view != null) {
            view.close();
        }
        byKey.clear();
        inOrder.clear();
        values.clear();
        usedBytes = 0;
    }
}
