package io.quorate.internal.locks.state;

import static java.nio.ByteOrder.BIG_ENDIAN;

import io.quorate.port.NodeState;
import io.quorate.port.PersistentStateMachine;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.MutableInteger;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Has a service with a database of its own commit the coordinator's records with the node state.
 * <pre>
 *  magic 8 │ length 4 │ record │ length ... │ -1 │ the node's state
 * </pre>
 * A node state without the magic number is from before the service was wrapped, or it is the head
 * of keyed records, to which the node adds the {@link CoordinatorRecords} itself.
 */
public final class CoordinatorCheckpointer implements PersistentStateMachine {
    private static final long MAGIC = 0xC0_51_4C_4F_43_4B_43_01L;
    private static final int END = -1;

    private final PersistentStateMachine service;
    private final CoordinatorSnapshotter snapshots;

    public CoordinatorCheckpointer(final PersistentStateMachine service,
            final CoordinatorSnapshotter snapshots) {
        this.service = service;
        this.snapshots = snapshots;
    }

    @Override
    public DirectBuffer committedState() {
        final DirectBuffer stored = service.committedState();
        if (stored == null || stored.capacity() < Long.BYTES
                || stored.getLong(0, BIG_ENDIAN) != MAGIC) {
            return stored;
        }
        snapshots.clearOwn();
        int at = Long.BYTES;
        for (int length = stored.getInt(at, BIG_ENDIAN); length != END;
                length = stored.getInt(at, BIG_ENDIAN)) {
            snapshots.restore(stored, at + Integer.BYTES, length);
            at += Integer.BYTES + length;
        }
        at += Integer.BYTES;
        return new UnsafeBuffer(stored, at, stored.capacity() - at);
    }

    @Override
    public void onCheckpoint(final long index, final NodeState state) {
        service.onCheckpoint(index, new NodeState() {
            @Override
            public int write(final MutableDirectBuffer target, final int offset) {
                return writeWhole(state, target, offset);
            }

            @Override
            public byte[] writeChanges(final Changes changes) {
                return state.writeChanges(changes);
            }

            @Override
            public byte[] writeAllRecords(final Changes changes) {
                return state.writeAllRecords(changes);
            }
        });
    }

    private int writeWhole(final NodeState state, final MutableDirectBuffer target,
            final int offset) {
        target.putLong(offset, MAGIC, BIG_ENDIAN);
        final MutableInteger at = new MutableInteger(offset + Long.BYTES);
        snapshots.writeOwn((record, from, length) -> {
            target.putInt(at.getAndAdd(Integer.BYTES), length, BIG_ENDIAN);
            target.putBytes(at.getAndAdd(length), record, from, length);
        });
        target.putInt(at.getAndAdd(Integer.BYTES), END, BIG_ENDIAN);
        return at.get() - offset + state.write(target, at.get());
    }
}
