package io.quorate.internal.locks.state;

import io.quorate.internal.checkpoint.RecordKind;
import io.quorate.internal.checkpoint.RecordSet;
import io.quorate.kv.KeyValueStore;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.collections.MutableReference;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Keeps each key of the coordinator's store as a keyed record.
 * <pre>
 *  key's length 4 │ key │ value
 * </pre>
 */
final class StoreRecords {
    private static final byte[] EMPTY = {};

    final RecordSet<ByteBuffer> records = new RecordSet<>(RecordKind.COORDINATOR_KEY,
            this::forEachKey, this::encode, this::restore);
    private final KeyValueStore store;

    StoreRecords(final KeyValueStore store) {
        this.store = store;
    }

    void onPut(final DirectBuffer buffer, final int offset, final int length) {
        if (records.isTracking()) {
            records.onChanged(keyOf(buffer, offset, length));
        }
    }

    void onDelete(final DirectBuffer buffer, final int offset, final int length) {
        if (records.isTracking()) {
            records.onRemoved(keyOf(buffer, offset, length));
        }
    }

    private static ByteBuffer keyOf(final DirectBuffer buffer, final int offset, final int length) {
        return ByteBuffer.wrap(ChangeFeedTable.copy(buffer, offset, length));
    }

    /** Collects the keys first, because the visitor scans too, and scans cannot be nested. */
    private void forEachKey(final Consumer<ByteBuffer> visitor) {
        final List<ByteBuffer> keys = new ArrayList<>();
        store.scan(EMPTY, EMPTY, (key, value) -> keys.add(ByteBuffer.wrap(key)));
        keys.forEach(visitor);
    }

    /** Encodes a key that exists, which is therefore the first with itself as the prefix. */
    @SuppressWarnings("ByteBufferBackingArray")          // each key wraps a whole array
    private byte[] encode(final ByteBuffer sought) {
        final MutableReference<byte[]> record = new MutableReference<>();
        store.scan(sought.array(), EMPTY, (key, value) -> {
            record.set(ByteBuffer.allocate(Integer.BYTES + key.length + value.length)
                    .putInt(key.length).put(key).put(value).array());
            return false;
        });
        return record.get();
    }

    private ByteBuffer restore(final byte[] record) {
        final UnsafeBuffer in = new UnsafeBuffer(record);
        final int keyLength = ByteBuffer.wrap(record).getInt();
        store.restoreEntry(in, Integer.BYTES, keyLength, record.length - Integer.BYTES - keyLength);
        return keyOf(in, Integer.BYTES, keyLength);
    }
}
