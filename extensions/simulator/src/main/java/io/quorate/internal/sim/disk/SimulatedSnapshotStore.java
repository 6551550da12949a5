package io.quorate.internal.sim.disk;

import io.quorate.internal.memory.MemorySnapshot;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.port.Snapshot;
import io.quorate.port.SnapshotStore;
import io.quorate.port.SnapshotWriter;
import io.quorate.sim.Event;
import org.agrona.DirectBuffer;

/**
 * The snapshots of one process, on a disk that lags behind. A finished snapshot is renamed by a
 * sync; a crash before that leaves the old one or the new one.
 */
final class SimulatedSnapshotStore implements SnapshotStore {
    private final SimulatedDisk disk;
    private Writer writer;
    private boolean isClosed;

    SimulatedSnapshotStore(final SimulatedDisk disk) {
        this.disk = disk;
    }

    @Override
    public Snapshot newest() {
        disk.touch();
        return disk.content().snapshot;
    }

    @Override
    public SnapshotWriter begin(final long lastIndex, final long lastTerm) {
        disk.touch();
        disk.host.onPerilousMoment();
        final long newest = disk.content().snapshotIndex();
        if (lastIndex <= newest) {
            throw disk.misused("a snapshot of entry " + lastIndex + " was started after a snapshot"
                    + " of entry " + newest);
        }
        if (writer != null) {
            writer.abandon();
        }
        writer = new Writer(lastIndex, lastTerm);
        return writer;
    }

    /**
     * Simulates a crash; returns whether it has lost a finished snapshot that was not yet renamed.
     */
    boolean crash(final boolean isNamed) {
        isClosed = true;
        final boolean isUnsynced = writer != null && writer.isSyncing;
        if (isUnsynced && isNamed) {
            disk.content().snapshot = writer.memory;
        }
        return isUnsynced && !isNamed;
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public boolean canReplaceNewest() {
        return false;
    }

    @Override
    public void close() {
        isClosed = true;
    }

    private final class Writer implements SnapshotWriter {
        private final MemorySnapshot memory;
        private boolean isSyncing;
        private boolean isAbandoned;

        Writer(final long lastIndex, final long lastTerm) {
            memory = new MemorySnapshot(RunParameters.CLUSTER_ID, lastIndex, lastTerm,
                    whole -> isSyncing = true);
        }

        @Override
        public long lastIndex() {
            return memory.lastIndex();
        }

        @Override
        public long lastTerm() {
            return memory.lastTerm();
        }

        @Override
        public int offer(final DirectBuffer bytes, final int offset, final int length) {
            disk.touch();
            return memory.offer(bytes, offset, disk.takes(length));
        }

        @Override
        public long written() {
            return memory.written();
        }

        @Override
        public void finish() {
            disk.touch();
            disk.host.onPerilousMoment();
            memory.finish();
            if (isSyncing && disk.needsSync()) {
                disk.afterSync(this::synced);
            } else if (isSyncing) {
                synced();
            }
        }

        private void synced() {
            if (isClosed || isAbandoned) {
                return;
            }
            isSyncing = false;
            disk.content().snapshot = memory;
            disk.onSynced(Event.SYNC_SNAPSHOT, memory.lastIndex(), 0);
        }

        @Override
        public State state() {
            disk.touch();
            return isSyncing ? State.WRITING : memory.state();
        }

        @Override
        public void abandon() {
            if (isSyncing || memory.state() == State.WRITING) {
                isAbandoned = true;
                isSyncing = false;
                memory.abandon();
            }
        }
    }
}
