package io.quorate.sim.disk;

import io.quorate.sim.SimulatedDatabase;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The database of a member's state machine, on its disk. */
final class DatabaseFile implements SimulatedDatabase {
    private final SimulatedDisk disk;

    DatabaseFile(final SimulatedDisk disk) {
        this.disk = disk;
    }

    @Override
    public DirectBuffer content() {
        return disk.content().database;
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
        disk.node.crashPoints().onPortCall();
        disk.content().database = next;
        disk.node.crashPoints().onPortCall();
    }
}
