package io.quorate.kv;

import io.quorate.internal.abilities.BuiltInServices;
import io.quorate.internal.abilities.Placement;
import io.quorate.kv.KeyValue.Status;
import io.quorate.port.SnapshotView;
import io.quorate.port.StateMachine;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * A {@link KeyValueStore} with fixed limits in place of {@code max-state}. It has get, put,
 * compare-and-set and delete, but cannot list keys. A put beyond a limit is answered with
 * {@link Status#FULL}. Commands are made, and replies read, by {@link KeyValue}.
 *
 * <p>Only a new key allocates, and the first change of a key while a snapshot's view is open. The
 * store need not be closed. One thread owns it.
 */
public final class KeyValueMachine implements StateMachine {
    private static final int ENTRY_MIN = 64;
    private static final int ENTRY_MAX = 64 << 10;
    private static final int ENTRY_HEAD = 12;

    private final KeyValueStore store;                   // never hears of an upgrade

    /** A store of up to 65,536 entries of 256 bytes. */
    public KeyValueMachine() {
        this(1 << 16, 256);
    }

    /**
     * An empty store.
     *
     * @param maxEntries how many keys it holds; 1 to 2^24. All members must be given the same
     * @param entryBytes how many bytes an entry takes: its key, its value and 12 more at most; a
     *                   power of two from 64 to 65536. All members must be given the same
     */
    public KeyValueMachine(final int maxEntries, final int entryBytes) {
        if (maxEntries < 1 || maxEntries > 1 << 24 || !BitUtil.isPowerOfTwo(entryBytes)
                || entryBytes < ENTRY_MIN || entryBytes > ENTRY_MAX) {
            throw new IllegalArgumentException("maxEntries must be 1 to 2^24, and entryBytes must"
                    + " be a power of two from 64 to 65536; got " + maxEntries + " and "
                    + entryBytes);
        }
        store = new KeyValueStore(maxEntries, entryBytes - ENTRY_HEAD, new ValueBlocks(true));
    }

    @Override
    public int apply(final long index, final DirectBuffer command, final int offset,
            final int length, final MutableDirectBuffer reply) {
        return store.apply(index, command, offset, length, reply);
    }

    @Override
    public <T> T ability(final Class<T> type) {
        return type == BuiltInServices.class || type == Placement.class ? store.ability(type)
                : StateMachine.super.ability(type);
    }

    @Override
    public int query(final DirectBuffer query, final int offset, final int length,
            final MutableDirectBuffer reply) {
        final boolean isGet = KeyValue.checkedKeyLength(query, offset, length, false) >= 0
                && KeyValue.op(query, offset) == KeyValue.GET;
        return isGet ? store.query(query, offset, length, reply)
                : KeyValue.answer(Status.MALFORMED, reply);
    }

    @Override
    public SnapshotView snapshot() {
        return store.snapshot();
    }

    @Override
    public void beginRestore() {
        store.beginRestore();
    }

    @Override
    public void restore(final DirectBuffer record, final int offset, final int length) {
        store.restore(record, offset, length);
    }

    /** How many keys there are. */
    public int size() {
        return (int) store.items();
    }

    /** Returns the bytes in use, as {@link KeyValueStore#usedBytes} counts them. */
    public long bytes() {
        return store.usedBytes();
    }
}
