package io.quorate.sim.disk;

import io.quorate.port.Durability;
import io.quorate.port.Snapshot;
import io.quorate.port.SnapshotStore;
import io.quorate.port.SnapshotWriter;
import io.quorate.sim.network.SimulatedNetwork;
import io.quorate.storage.memory.MemorySnapshot;
import org.agrona.DirectBuffer;

/**
 * The snapshots of one process, on a disk that lags behind. A finished snapshot is renamed by a
 * sync; a crash before that leaves the old one or the new one.
 */
public final class SimulatedSnapshotStore implements SnapshotStore {
    private final SimulatedDisk disk;
    private MemorySnapshot image;                        // what the disk has
    private MemorySnapshot newest;                       // what the node knows of
    private Writer writer;
    private boolean isClosed;

    SimulatedSnapshotStore(final SimulatedDisk disk, final MemorySnapshot image) {
        this.disk = disk;
        this.image = image;
        newest = image;
    }

    @Override
    public Snapshot newest() {
        disk.touch();
        return newest;
    }

    @Override
    public SnapshotWriter begin(final long lastIndex, final long lastTerm) {
        disk.touch();
        disk.node().crashPoints().onPerilousMoment();
        if (lastIndex <= lastIndex()) {
            disk.misused("a snapshot of entry " + lastIndex + " is begun after one of "
                    + lastIndex());
        }
        if (writer != null) {
            writer.abandon();
        }
        writer = new Writer(lastIndex, lastTerm);
        return writer;
    }

    /** Ends the process. A finished snapshot survives only if it was already renamed. */
    public void crash(final boolean isNamed) {
        isClosed = true;
        if (isNamed && unsynced() > 0) {
            image = writer.memory;
        }
    }

    /** Returns how many snapshots are complete but not yet known to be durable: 0 or 1. */
    int unsynced() {
        return writer != null && writer.isSyncing ? 1 : 0;
    }

    /** The snapshot that would surely survive a crash. */
    public MemorySnapshot image() {
        return image;
    }

    /** Returns the last index of the newest durable snapshot, for checkers; 0 if there is none. */
    public long lastIndex() {
        return newest == null ? 0 : newest.lastIndex();
    }

    /** The last entry of the snapshot that would surely survive a crash; 0 if there is none. */
    public long durableIndex() {
        return image == null ? 0 : image.lastIndex();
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
            memory = new MemorySnapshot(SimulatedNetwork.CLUSTER_ID, lastIndex, lastTerm,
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
            disk.node().crashPoints().onPerilousMoment();
            memory.finish();
            if (isSyncing && disk.durability() == Durability.FSYNC) {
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
            image = memory;
            newest = memory;
            disk.onSnapshotSynced(memory.lastIndex());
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
