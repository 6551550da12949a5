package io.quorate.internal.memory;

import io.quorate.port.Snapshot;
import io.quorate.port.SnapshotStore;
import io.quorate.port.SnapshotWriter;

/** Keeps snapshots in memory, as long as the object lives. */
public final class MemorySnapshotStore implements SnapshotStore {
    private final long clusterId;
    private MemorySnapshot newest;
    private MemorySnapshot begun;

    /** Creates a store without snapshots, for that cluster. */
    public MemorySnapshotStore(final long clusterId) {
        this.clusterId = clusterId;
    }

    @Override
    public Snapshot newest() {
        return newest;
    }

    @Override
    public boolean canReplaceNewest() {
        return true;
    }

    @Override
    public SnapshotWriter begin(final long lastIndex, final long lastTerm) {
        close();
        begun = new MemorySnapshot(clusterId, lastIndex, lastTerm, this::kept);
        return begun;
    }

    private void kept(final MemorySnapshot snapshot) {
        newest = snapshot;
        begun = null;
    }

    @Override
    public boolean isReady() {
        return true;
    }

    /**
     * Abandons the snapshot that is being written. The newest one stays, so a node can be started
     * again on this store.
     */
    @Override
    public void close() {
        if (begun != null) {
            begun.abandon();
            begun = null;
        }
    }
}
