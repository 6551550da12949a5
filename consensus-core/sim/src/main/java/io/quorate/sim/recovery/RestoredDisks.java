package io.quorate.sim.recovery;

import io.quorate.port.Snapshot;
import io.quorate.port.Storage;
import io.quorate.raft.BackupRestoreBootstrap;
import io.quorate.sim.cluster.SimulatedNode;
import io.quorate.sim.disk.DiskContent;
import io.quorate.sim.network.SimulatedNetwork;
import io.quorate.storage.memory.MemorySnapshot;
import io.quorate.wire.SnapshotBuilder;

/** Gives members new disks from a backup, as {@code quorate backup restore} does. */
final class RestoredDisks {
    private RestoredDisks() {
    }

    /** Restores a stopped member into the cluster of that identity. */
    static void restore(final SimulatedNode node, final Snapshot backup, final long identity) {
        final BackupRestoreBootstrap start = new BackupRestoreBootstrap(node.config(), identity);
        final SnapshotBuilder builder = start.copy(backup, SimulatedNetwork.CLUSTER_ID);
        final DiskContent disk = new DiskContent(identity + 2L * node.id());
        final MemorySnapshot snapshot = new MemorySnapshot(SimulatedNetwork.CLUSTER_ID,
                backup.lastIndex(), backup.lastTerm(), disk::snapshot);
        snapshot.offer(builder.buffer(), 0, builder.length());
        snapshot.finish();
        node.disk().replace(disk);
        node.disk().whileStopped((final Storage storage) -> {
            storage.votes().markUpgraded(start.copiedVersion());
            start.beginLog(storage);
        });
    }
}
