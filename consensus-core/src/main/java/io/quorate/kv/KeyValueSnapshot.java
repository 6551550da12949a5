package io.quorate.kv;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.port.SnapshotSink;
import io.quorate.port.SnapshotView;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.NavigableSet;
import java.util.Queue;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A {@link SortedTable} at one moment, written in the order of its keys while commands change
 * it. If a key changes before its turn, the view keeps the old value and writes it out of turn.
 * <pre>
 *  a record:  keyLength 4 │ valueLength 4 │ key │ value │ keyLength ...
 * </pre>
 */
final class KeyValueSnapshot implements SnapshotView {
    private static final int ENTRY_HEAD = 8;
    /** A record ends with the entry that takes it beyond this. */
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

    /** Takes the entries of a record. */
    @FunctionalInterface
    interface EntryHandler {
        /** Receives one entry: the key starts at offset {@code key}, and the value follows it. */
        void onEntry(DirectBuffer record, int key, int keyLength, int valueLength);
    }

    KeyValueSnapshot(final NavigableSet<StoredKey> keys, final ValueBlocks values,
            final long epoch, final Runnable onClose) {
        this.keys = keys;
        this.values = values;
        this.epoch = epoch;
        this.onClose = onClose;
        last = keys.isEmpty() ? passed : keys.last();
    }

    /** Returns a record that has this one entry. */
    static UnsafeBuffer recordOf(final byte[] key, final byte[] value) {
        return new UnsafeBuffer(ByteBuffer.allocate(ENTRY_HEAD + key.length + value.length)
                .order(LITTLE_ENDIAN).putInt(key.length).putInt(value.length).put(key).put(value)
                .array());
    }

    /** Passes each entry of a record to the handler. */
    static void read(final DirectBuffer record, final int offset, final int length,
            final EntryHandler handler) {
        int at = offset;
        while (at < offset + length) {
            final int keyLength = record.getInt(at, LITTLE_ENDIAN);
            final int valueLength = record.getInt(at + Integer.BYTES, LITTLE_ENDIAN);
            handler.onEntry(record, at + ENTRY_HEAD, keyLength, valueLength);
            at += ENTRY_HEAD + keyLength + valueLength;
        }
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
            work += key.epoch <= epoch ? put(key, sink) : ENTRY_HEAD;
            passed = key;
        }
        flush(sink);
        return work < maxBytes;
    }

    private int put(final StoredKey key, final SnapshotSink sink) {
        final int at = length + ENTRY_HEAD;
        record.putInt(length, key.length(), LITTLE_ENDIAN);
        record.putInt(length + Integer.BYTES, key.valueLength, LITTLE_ENDIAN);
        record.putBytes(at, key.bytes(), 0, key.length());
        values.copy(key.value, key.valueLength, record, at + key.length());
        length = at + key.length() + key.valueLength;
        if (length >= RECORD_BYTES) {
            flush(sink);
        }
        return ENTRY_HEAD + key.length() + key.valueLength;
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
