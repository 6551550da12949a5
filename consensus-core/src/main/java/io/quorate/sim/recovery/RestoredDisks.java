package io.quorate.sim.recovery;

import io.quorate.port.Snapshot;
import io.quorate.port.Storage;
import io.quorate.raft.BackupRestoreBootstrap;
import io.quorate.raft.SnapshotBlockReader;
import io.quorate.sim.cluster.SimulatedNode;
import io.quorate.sim.disk.DiskContent;
import io.quorate.sim.network.SimulatedNetwork;
import io.quorate.storage.memory.MemorySnapshot;
import io.quorate.wire.SnapshotBlock;
import io.quorate.wire.SnapshotBuilder;
import org.agrona.DirectBuffer;

/** Gives members new disks from a backup, as {@code quorate backup restore} does. */
final class RestoredDisks {
    private RestoredDisks() {
    }

    /** Restores a stopped member into the cluster of that identity. */
    static void restore(final SimulatedNode node, final Snapshot backup, final long identity) {
        final BackupRestoreBootstrap start = new BackupRestoreBootstrap(node.config(), identity);
        final SnapshotBuilder builder = new SnapshotBuilder();
        final int version = copy(backup, start, builder);
        final DiskContent disk = new DiskContent(identity + 2L * node.id());
        final MemorySnapshot snapshot = new MemorySnapshot(SimulatedNetwork.CLUSTER_ID,
                backup.lastIndex(), backup.lastTerm(), disk::snapshot);
        snapshot.offer(builder.buffer(), 0, builder.length());
        snapshot.finish();
        node.disk().replace(disk);
        node.disk().whileStopped((final Storage storage) -> {
            storage.votes().markUpgraded(version);
            start.beginLog(storage);
        });
    }

    /** Copies a snapshot with the new cluster's members, and returns its wire version. */
    private static int copy(final Snapshot backup, final BackupRestoreBootstrap start,
            final SnapshotBuilder builder) {
        final SnapshotBlockReader blocks = new SnapshotBlockReader(backup);
        builder.begin(SimulatedNetwork.CLUSTER_ID, backup.lastIndex(), backup.lastTerm(),
                backup.lastIndex());
        blocks.next();
        blocks.next();
        final int version = BackupRestoreBootstrap.version(blocks.buffer(), blocks.offset());
        final DirectBuffer members = start.snapshotConfiguration(version);
        builder.configuration(members, 0, members.capacity());
        while (blocks.next() && blocks.section() != SnapshotBlock.END) {
            builder.copyBlock(blocks.section(), blocks.buffer(), blocks.offset(), blocks.length());
        }
        builder.end();
        return version;
    }
}
