package io.quorate.kv;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.port.SnapshotSink;
import io.quorate.port.SnapshotView;
import java.nio.ByteBuffer;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableDirectByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A store at one moment, written page by page while commands change it.
 * <pre>
 *  a record:  keyLength 4 │ valueLength 4 │ key │ value │ keyLength ...
 * </pre>
 */
final class KeyValueSnapshot implements SnapshotView {
    static final int ENTRY_HEAD = 8;

    private final OffHeapHashTable table;
    private final UnsafeBuffer[] pages;
    private final ExpandableDirectByteBuffer record = new ExpandableDirectByteBuffer(64 << 10);
    private int next;
    private boolean isClosed;

    /** Takes the entries of a record. */
    @FunctionalInterface
    interface EntryHandler {
        /** Receives one entry: the key starts at offset {@code key}, and the value follows it. */
        void onEntry(DirectBuffer record, int key, int keyLength, int valueLength);
    }

    KeyValueSnapshot(final OffHeapHashTable table) {
        this.table = table;
        pages = table.freeze();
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

    @Override
    public boolean write(final SnapshotSink sink, final int maxBytes) {
        int written = 0;
        while (next < pages.length && written < maxBytes) {
            final int length = pages[next] == null ? 0 : copy(pages[next]);
            if (length > 0) {
                sink.put(record, 0, length);
            }
            written += length;
            next++;
        }
        return next == pages.length;
    }

    private int copy(final UnsafeBuffer page) {
        int length = 0;
        for (int at = 0; at < page.capacity(); at += table.slotBytes()) {
            final int content = OffHeapHashTable.contentLength(page, at);
            if (content > 0) {
                final int keyLength = OffHeapHashTable.keyLength(page, at);
                record.putInt(length, keyLength, LITTLE_ENDIAN);
                record.putInt(length + 4, content - keyLength, LITTLE_ENDIAN);
                record.putBytes(length + ENTRY_HEAD, page, at + OffHeapHashTable.HEAD, content);
                length += ENTRY_HEAD + content;
            }
        }
        return length;
    }

    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            table.thaw();
        }
    }
}
