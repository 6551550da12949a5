package io.quorate.kv;

import io.quorate.internal.abilities.BuiltInServices;
import io.quorate.internal.abilities.Placement;
import io.quorate.kv.KeyValue.Status;
import io.quorate.port.CloseableStateMachine;
import io.quorate.port.GrowingStateMachine;
import io.quorate.port.SnapshotSink;
import io.quorate.port.SnapshotView;
import io.quorate.port.StateMachine;
import io.quorate.port.UpgradeListener;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.BiPredicate;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The store of {@code quorate node}: keys and values of any length that a command holds, with get,
 * put, compare-and-set, delete and list. It takes memory as it grows; the leader keeps it within
 * {@code max-state}. Commands are made, and replies read, by {@link KeyValue}.
 *
 * <p>Commands that are older than the cluster's upgrade have the limits of
 * {@code new KeyValueMachine()}, so that old logs replay alike, and each of the two restores the
 * other's snapshots. One thread owns it. Values lie outside the heap until {@link #close}, which
 * its node calls.
 */
public final class KeyValueStore
        implements
            StateMachine,
            GrowingStateMachine,
            UpgradeListener,
            CloseableStateMachine {
    /** The most keys that a cluster holds until it is upgraded. */
    public static final int OLD_KEYS_MAX = 1 << 16;
    /** The most bytes of a key and its value together until then. */
    public static final int OLD_BYTES_MAX = 244;

    private final SortedTable table;
    private final int keysMax;                           // these two hold until the upgrade
    private final int bytesMax;
    private final StoredKey prefix = new StoredKey();
    private final StoredKey after = new StoredKey();
    private final Placement placement = new KeyPlacement();
    private long upgradeIndex = Long.MAX_VALUE;
    private Listener listener;                           // null while there is none

    /** Learns of each change that a command makes, within that command. */
    public interface Listener {
        /**
         * Called when a key gets a value, which follows the key in the buffer. Both are valid only
         * during the call.
         */
        void onPut(DirectBuffer buffer, int keyOffset, int keyLength, int valueLength);

        /** Called when a key is removed. The key's bytes are valid only during the call. */
        void onDelete(DirectBuffer buffer, int keyOffset, int keyLength);
    }

    /** Creates an empty store. */
    public KeyValueStore() {
        this(OLD_KEYS_MAX, OLD_BYTES_MAX, new ValueBlocks(false));
    }

    /** Creates one that holds so many keys, and so many bytes in each entry, until an upgrade. */
    KeyValueStore(final int keysMax, final int bytesMax, final ValueBlocks values) {
        this.keysMax = keysMax;
        this.bytesMax = bytesMax;
        table = new SortedTable(values);
    }

    /** Sets the listener, for a state machine that is built on this store; null for none. */
    public void listen(final Listener next) {
        listener = next;
    }

    @Override
    public void onUpgrade(final long index) {
        upgradeIndex = index;
    }

    @Override
    public int apply(final long index, final DirectBuffer command, final int offset,
            final int length, final MutableDirectBuffer reply) {
        final boolean isUpgraded = index > upgradeIndex;
        final int keyLength = KeyValue.checkedKeyLength(command, offset, length, isUpgraded);
        if (keyLength < 0 || KeyValue.op(command, offset) == KeyValue.LIST) {
            return KeyValue.answer(Status.MALFORMED, reply);
        }
        final StoredKey key = table.find(command, offset + KeyValue.HEAD_LENGTH, keyLength);
        final int op = KeyValue.op(command, offset);
        if (op == KeyValue.GET) {
            return value(Status.OK, key, reply);
        }
        if (op == KeyValue.DELETE) {
            return KeyValue.answer(delete(key, command, offset), reply);
        }
        if (op == KeyValue.CAS && !isAsExpected(key, command, offset, length)) {
            return key == null ? KeyValue.answer(Status.MISMATCH, reply)
                    : value(Status.MISMATCH, key, reply);
        }
        return KeyValue.answer(put(key, keyLength, command, offset, isUpgraded), reply);
    }

    private boolean isAsExpected(final StoredKey key, final DirectBuffer command, final int offset,
            final int length) {
        if (KeyValue.expectsNothing(command, offset)) {
            return key == null;
        }
        final int expected = KeyValue.expectedLength(command, offset);
        return key != null && key.valueLength == expected
                && table.values().isEqual(key.value, expected, command, offset + length - expected);
    }

    private Status put(final StoredKey key, final int keyLength, final DirectBuffer command,
            final int offset, final boolean isUpgraded) {
        final int valueLength = KeyValue.valueLength(command, offset);
        if (!isUpgraded && (keyLength == 0 || keyLength + valueLength > bytesMax
                || key == null && table.size() >= keysMax)) {
            return Status.FULL;
        }
        if (keyLength == 0) {
            return Status.MALFORMED;
        }
        table.setValue(key == null ? table.addMissed() : key, command,
                offset + KeyValue.HEAD_LENGTH + keyLength, valueLength);
        if (listener != null) {
            listener.onPut(command, offset + KeyValue.HEAD_LENGTH, keyLength, valueLength);
        }
        return Status.OK;
    }

    private Status delete(final StoredKey key, final DirectBuffer command, final int offset) {
        if (key == null) {
            return Status.NOT_FOUND;
        }
        table.remove(key);
        if (listener != null) {
            listener.onDelete(command, offset + KeyValue.HEAD_LENGTH, key.length());
        }
        return Status.OK;
    }

    private int value(final Status status, final StoredKey key, final MutableDirectBuffer reply) {
        if (key == null) {
            return KeyValue.answer(Status.NOT_FOUND, reply);
        }
        if (KeyValue.REPLY_HEAD + key.valueLength > reply.capacity()) {
            return KeyValue.answer(Status.TOO_LONG, reply);
        }
        reply.putByte(0, status.code());
        reply.putByte(1, (byte) 1);
        table.values().copy(key.value, key.valueLength, reply, KeyValue.REPLY_HEAD);
        return KeyValue.REPLY_HEAD + key.valueLength;
    }

    @Override
    public <T> T ability(final Class<T> type) {
        if (type == Placement.class) {
            return type.cast(placement);
        }
        return type == BuiltInServices.class ? type.cast(BuiltInServices.STORE)
                : StateMachine.super.ability(type);
    }

    @Override
    public int query(final DirectBuffer query, final int offset, final int length,
            final MutableDirectBuffer reply) {
        final int keyLength = KeyValue.checkedKeyLength(query, offset, length, true);
        final int key = offset + KeyValue.HEAD_LENGTH;
        return switch (keyLength < 0 ? 0 : KeyValue.op(query, offset)) {
            case KeyValue.GET -> value(Status.OK, table.find(query, key, keyLength), reply);
            case KeyValue.LIST -> {
                prefix.set(query, key, keyLength);
                after.set(query, key + keyLength, KeyValue.valueLength(query, offset));
                yield KeyPage.write(keysFromPrefix(), prefix, reply);
            }
            default -> KeyValue.answer(Status.MALFORMED, reply);
        };
    }

    /** Returns the keys that sort after {@link #after} and not before {@link #prefix}. */
    private Iterable<StoredKey> keysFromPrefix() {
        return after.compareTo(prefix) < 0 ? table.keys().tailSet(prefix, true)
                : table.keys().tailSet(after, false);
    }

    /** Writes all entries as records for {@link #restore}, also while a snapshot is under way. */
    public void writeAll(final SnapshotSink sink) {
        scan(new byte[0], new byte[0], (key, value) -> {
            final UnsafeBuffer record = KeyValueSnapshot.recordOf(key, value);
            sink.put(record, 0, record.capacity());
            return true;
        });
    }

    /**
     * Visits, in key order, the entries whose keys start with {@code keyPrefix} and sort after
     * {@code afterKey}. The visitor gets copies of key and value.
     *
     * @param afterKey empty to begin with the first key
     * @param visitor  returns whether to go on; it must not change the store
     * @return false if the visitor has stopped the scan
     */
    public boolean scan(final byte[] keyPrefix, final byte[] afterKey,
            final BiPredicate<byte[], byte[]> visitor) {
        prefix.set(new UnsafeBuffer(keyPrefix), 0, keyPrefix.length);
        after.set(new UnsafeBuffer(afterKey), 0, afterKey.length);
        for (final StoredKey key : keysFromPrefix()) {
            if (!key.startsWith(prefix)) {
                break;
            }
            final byte[] value = new byte[key.valueLength];
            table.values().copy(key.value, value.length, new UnsafeBuffer(value), 0);
            if (!visitor.test(Arrays.copyOf(key.bytes(), key.length()), value)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns the last key that starts with {@code text}; null if there is none.
     *
     * @hidden
     */
    public byte[] lastKey(final String text) {
        final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        prefix.set(new UnsafeBuffer(bytes), 0, bytes.length);
        final StoredKey last;
        if (bytes.length == 0) {
            last = table.size() == 0 ? null : table.keys().last();
        } else {
            bytes[bytes.length - 1]++;                   // no carry, as UTF-8 has no byte 0xFF
            last = table.keys().lower(after.set(new UnsafeBuffer(bytes), 0, bytes.length));
        }
        return last == null || !last.startsWith(prefix) ? null
                : Arrays.copyOf(last.bytes(), last.length());
    }

    /** How many keys there are. */
    @Override
    public long items() {
        return table.size();
    }

    /**
     * Returns the bytes in use. A key takes its length plus 160 bytes; a value takes a 128-byte
     * block for every 124 bytes.
     */
    @Override
    public long usedBytes() {
        return table.usedBytes();
    }

    @Override
    public long addedBytes(final DirectBuffer command, final int offset, final int length) {
        final int keyLength = KeyValue.checkedKeyLength(command, offset, length, true);
        final int op = keyLength < 0 ? 0 : KeyValue.op(command, offset);
        return op != KeyValue.PUT && op != KeyValue.CAS ? 0
                : SortedTable.bytesFor(keyLength, KeyValue.valueLength(command, offset));
    }

    @Override
    public long replacedBytes(final DirectBuffer command, final int offset, final int length) {
        final int keyLength = KeyValue.checkedKeyLength(command, offset, length, true);
        final StoredKey key = keyLength < 0 ? null
                : table.find(command, offset + KeyValue.HEAD_LENGTH, keyLength);
        return key == null ? 0 : SortedTable.bytesFor(keyLength, key.valueLength);
    }

    @Override
    public SnapshotView snapshot() {
        return table.snapshot();
    }

    @Override
    public void beginRestore() {
        table.clear();
    }

    @Override
    public void restore(final DirectBuffer record, final int offset, final int length) {
        KeyValueSnapshot.read(record, offset, length, this::restoreEntry);
    }

    /**
     * Restores one key, whose value follows it in {@code record}. The listener is not called.
     *
     * @hidden
     */
    public void restoreEntry(final DirectBuffer record, final int key, final int keyLength,
            final int valueLength) {
        final StoredKey found = table.find(record, key, keyLength);
        table.setValue(found == null ? table.addMissed() : found, record, key + keyLength,
                valueLength);
    }

    /** The memory outside the heap that the store holds, in use or not. */
    long allocatedBytes() {
        return table.values().allocatedBytes();
    }

    /** Empties the store and frees its memory. */
    @Override
    public void close() {
        table.clear();
        table.values().close();
    }
}
