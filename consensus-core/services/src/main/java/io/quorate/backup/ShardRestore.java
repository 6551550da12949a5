package io.quorate.backup;

import io.quorate.node.Adapters;
import io.quorate.node.NodeConfig;
import io.quorate.port.Durability;
import io.quorate.port.SnapshotWriter;
import io.quorate.port.Storage;
import io.quorate.port.StorageFactory;
import io.quorate.raft.BackupRestoreBootstrap;
import io.quorate.raft.Configuration;
import io.quorate.wire.BackupSnapshotOffer;
import io.quorate.wire.Message;
import io.quorate.wire.SnapshotBlock;
import io.quorate.wire.SnapshotBuilder;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;

/** Writes the storage of one Raft group of one member, from the snapshot of a back-up. */
final class ShardRestore {
    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(200);

    private final NodeConfig group;
    private final BackupSnapshotOffer offer;
    private final BackupRestoreBootstrap start;
    private final Storage storage;
    private final SnapshotWriter writer;
    private final SnapshotBuilder builder = new SnapshotBuilder();

    /** Begins in storage that is new and open. */
    ShardRestore(final NodeConfig group, final BackupSnapshotOffer offer,
            final BackupRestoreBootstrap start, final Storage storage) {
        this.group = group;
        this.offer = offer;
        this.start = start;
        this.storage = storage;
        writer = storage.snapshots().begin(offer.lastIndex(), offer.lastTerm());
    }

    /** Creates a group's storage with minimal log segments; the member adds longer ones later. */
    static Storage create(final NodeConfig group) {
        return Adapters.storage(group.disk().storage()).open(new StorageFactory.Settings(
                group.disk().directory().toAbsolutePath(), group.clusterId(), group.memberId(),
                Durability.FSYNC, true, StorageFactory.segmentBytesFor(Configuration.LENGTH_MAX),
                Configuration.LENGTH_MAX));
    }

    /** Writes the next block of the back-up, with the new cluster's id and members. */
    void write(final DirectBuffer block) {
        final int section = SnapshotBlock.section(block, 0);
        if (section == SnapshotBlock.BEGIN) {
            builder.begin(group.clusterId(), offer.lastIndex(), offer.lastTerm(),
                    offer.lastIndex());
        } else {
            start.copyBlock(section, block, SnapshotBlock.HEADER_LENGTH,
                    SnapshotBlock.bodyLength(block, 0), builder);
        }
        if (section == SnapshotBlock.CONFIGURATION) {
            markUpgraded(start.copiedVersion());
        }
        int offered = 0;
        while (offered < builder.length()) {
            final int taken = writer.offer(builder.buffer(), offered, builder.length() - offered);
            offered += taken;
            if (taken == 0) {
                pause();
            }
        }
        builder.clear();
    }

    private void markUpgraded(final int version) {
        if (version > Message.NEWEST_VERSION) {
            throw new BackupException("the back-up is of a cluster that a newer version of Quorate"
                    + " has upgraded; restore it with that version");
        }
        while (version > Message.VERSION && !storage.votes().markUpgraded(version)) {
            pause();
        }
    }

    /** Waits until the snapshot is durable, and starts the log after the snapshot's last entry. */
    void finish() {
        writer.finish();
        while (writer.state() != SnapshotWriter.State.DURABLE) {
            pause();
        }
        start.beginLog(storage);
    }

    private void pause() {
        if (writer.state() == SnapshotWriter.State.DAMAGED) {
            throw new BackupException(group.disk().directory() + " cannot take the snapshot of "
                    + offer.length() + " bytes; make room or check the disk, and restore again");
        }
        LockSupport.parkNanos(PAUSE_NS);
    }
}
