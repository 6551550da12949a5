package io.quorate.sim.disk;

import io.quorate.sim.SimulatedDatabase;
import io.quorate.sim.cluster.SimulatedNode;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The database of a member's state machine, on its disk. */
final class DatabaseFile implements SimulatedDatabase {
    private final SimulatedNode node;
    private UnsafeBuffer content;                        // replaced, never changed; null if empty

    DatabaseFile(final SimulatedNode node) {
        this.node = node;
    }

    @Override
    public DirectBuffer content() {
        return content;
    }

    @Override
    public void commit(final DirectBuffer bytes, final int offset, final int length) {
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[length]);
        copy.putBytes(0, bytes, offset, length);
        replace(copy);
    }

    @Override
    public void clear() {
        replace(null);
    }

    private void replace(final UnsafeBuffer next) {
        node.crashPoints().onPortCall();
        content = next;
        node.crashPoints().onPortCall();
    }

    /** The content, for a copy of the disk. */
    UnsafeBuffer image() {
        return content;
    }

    /** Replaces the database's content when the disk is replaced. */
    void hold(final UnsafeBuffer other) {
        content = other;
    }
}
