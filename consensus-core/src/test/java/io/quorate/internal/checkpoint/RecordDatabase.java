package io.quorate.internal.checkpoint;

import io.quorate.port.NodeState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A store's head and records, with one open transaction. It counts what it is given. */
public class RecordDatabase implements NodeState.Changes {
    public final Map<Long, byte[]> records = new HashMap<>();
    public byte[] head;
    public long writtenBytes;
    public int clears;
    private final List<Runnable> transaction = new ArrayList<>();

    public RecordDatabase() {
    }

    @Override
    public void put(final long key, final byte[] value) {
        writtenBytes += Long.BYTES + value.length;
        transaction.add(() -> records.put(key, value));
    }

    @Override
    public void remove(final long key) {
        writtenBytes += Long.BYTES;
        transaction.add(() -> records.remove(key));
    }

    @Override
    public void clear() {
        clears++;
        transaction.add(records::clear);
    }

    public void commit() {
        transaction.forEach(Runnable::run);
        transaction.clear();
    }

    public void commit(final byte[] newHead) {
        writtenBytes += newHead.length;
        head = newHead;
        commit();
    }

    /** Commits the node state as one value, and leaves the records as they are. */
    public void commitWhole(final NodeState state) {
        final ExpandableArrayBuffer whole = new ExpandableArrayBuffer();
        final int length = state.write(whole, 0);
        commit(Arrays.copyOf(whole.byteArray(), length));
    }

    public void rollBack() {
        transaction.clear();
    }

    public DirectBuffer committedState() {
        return head == null ? null : new UnsafeBuffer(head);
    }
}
