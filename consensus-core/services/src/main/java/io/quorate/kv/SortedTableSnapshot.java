package io.quorate.kv;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.port.SnapshotSink;
import io.quorate.port.SnapshotView;
import java.util.ArrayDeque;
import java.util.NavigableSet;
import java.util.Queue;
import org.agrona.ExpandableArrayBuffer;

/**
 * A {@link SortedTable} at one moment, written in the order of its keys while commands change it.
 * If a key changes before its turn, the view keeps the old value and writes it out of turn.
 * Its records are those of {@link KeyValueSnapshot}.
 */
final class SortedTableSnapshot implements SnapshotView {
    private static final int RECORD_BYTES = 64 << 10;    // a record ends with the entry beyond this

    private final NavigableSet<StoredKey> keys;
    private final ValueBlocks values;
    private final long epoch;                            // newer values are not part of the view
    private final Runnable onClose;
    private final StoredKey last;
    private final Queue<StoredKey> kept = new ArrayDeque<>();
    private final ExpandableArrayBuffer record = new ExpandableArrayBuffer();
    private StoredKey passed = new StoredKey();          // keys up to this one have had their turn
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
