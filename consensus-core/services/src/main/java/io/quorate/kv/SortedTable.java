package io.quorate.kv;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.port.SnapshotSink;
import io.quorate.port.SnapshotView;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Queue;
import java.util.TreeSet;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/**
 * The keys and values of a {@link KeyValueStore}. Keys are on the heap: in a hash table to be
 * found, and in a tree to be listed. Values are in {@link ValueBlocks}. Only a new key allocates.
 */
final class SortedTable {
    /** What a key takes beside its bytes: its objects in the hash table and in the tree. */
    private static final int KEY_OVERHEAD = 160;

    private final Map<StoredKey, StoredKey> byKey = new HashMap<>();
    private final NavigableSet<StoredKey> inOrder = new TreeSet<>();
    private final ValueBlocks values = new ValueBlocks();
    private final StoredKey sought = new StoredKey();
    private SortedTableSnapshot view;                       // null unless a snapshot is being taken
    private long epoch;
    private long usedBytes;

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
        view = new SortedTableSnapshot(inOrder, values, epoch++, () -> view = null);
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

    /**
     * A {@link SortedTable} at one moment, written in the order of its keys while commands change
     * it. If a key changes before its turn, the view keeps the old value and writes it out of turn.
     * Its records are those of {@link KeyValueSnapshot}.
     */
    private static final class SortedTableSnapshot implements SnapshotView {
        // a record ends with the entry beyond this
        private static final int RECORD_BYTES = 64 << 10;

        private final NavigableSet<StoredKey> keys;
        private final ValueBlocks values;
        private final long epoch;                           // newer values are not part of the view
        private final Runnable onClose;
        private final StoredKey last;
        private final Queue<StoredKey> kept = new ArrayDeque<>();
        private final ExpandableArrayBuffer record = new ExpandableArrayBuffer();
        private StoredKey passed = new StoredKey();       // keys up to this one have had their turn
        private int length;
        private boolean isClosed;

        SortedTableSnapshot(final NavigableSet<StoredKey> keys, final ValueBlocks values,
                final long epoch, final Runnable onClose) {
            this.keys = keys;
            this.values = values;
            this.epoch = epoch;
            this.onClose = onClose;
            last = keys.isEmpty() ? passed : keys.last();
        }

        /** Saves a key's old value if this snapshot has yet to write it; returns whether it did. */
        boolean keepIfUnwritten(final StoredKey key) {
            return key.epoch <= epoch && key.compareTo(passed) > 0 && kept.add(new StoredKey(key));
        }

        @Override
        public boolean write(final SnapshotSink sink, final int maxBytes) {
            if (isClosed) {
                throw new IllegalStateException("this view is closed, or its store was cleared");
            }
            long work = 0;
            while (work < maxBytes && !kept.isEmpty()) {
                final StoredKey key = kept.remove();
                work += put(key, sink);
                values.free(key.value, key.valueLength);
            }
            for (final StoredKey key : keys.subSet(passed, false, last, true)) {
                if (work >= maxBytes) {
                    break;
                }
                work += key.epoch <= epoch ? put(key, sink) : KeyValueSnapshot.ENTRY_HEAD;
                passed = key;
            }
            flush(sink);
            return work < maxBytes;
        }

        private int put(final StoredKey key, final SnapshotSink sink) {
            final int at = length + KeyValueSnapshot.ENTRY_HEAD;
            record.putInt(length, key.length(), LITTLE_ENDIAN);
            record.putInt(length + Integer.BYTES, key.valueLength, LITTLE_ENDIAN);
            record.putBytes(at, key.bytes(), 0, key.length());
            values.copy(key.value, key.valueLength, record, at + key.length());
            length = at + key.length() + key.valueLength;
            if (length >= RECORD_BYTES) {
                flush(sink);
            }
            return KeyValueSnapshot.ENTRY_HEAD + key.length() + key.valueLength;
        }

        private void flush(final SnapshotSink sink) {
            if (length > 0) {
                sink.put(record, 0, length);
                length = 0;
            }
        }

        @Override
        public void close() {
            if (!isClosed) {
                isClosed = true;
                kept.forEach(key -> values.free(key.value, key.valueLength));
                kept.clear();
                onClose.run();
            }
        }
    }
}
