package io.quorate.internal.raft;

import io.quorate.internal.frames.EntryType;
import io.quorate.internal.messages.SnapshotBuilder;
import io.quorate.port.Snapshot;
import io.quorate.port.Storage;
import io.quorate.port.VoteStore;
import io.quorate.raft.Configuration;
import io.quorate.wire.SnapshotBlock;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * What each member of a cluster that is restored from a back-up starts with: the back-up's
 * snapshot with the new members in it, and one entry behind it, a forced configuration in the next
 * term. That entry tells state machines that a new history begins.
 *
 * <p>Both name the new cluster's identity as committed. So no member ever follows a leader of the
 * original cluster, and none knows an address of it.
 */
public final class BackupRestoreBootstrap {
    private final Configuration members;
    private final long identity;
    private final long floorMs;
    private final long random;
    private int version;

    /**
     * For the members of the settings, and a cluster identity other than 0.
     *
     * @param floorMs see {@link Configuration#floorMs}
     * @param random  see {@link #beginLog}; 0 if the identity is random itself
     */
    public BackupRestoreBootstrap(final RaftConfig config, final long identity,
            final long floorMs, final long random) {
        this.random = random;
        this.floorMs = floorMs;
        members = config.configuration();
        this.identity = identity;
    }

    /** The wire version that was in effect at a snapshot with that configuration block. */
    public static int version(final DirectBuffer block, final int offset) {
        return Configuration.markedVersion(block, offset);
    }

    /** The same for the block that {@link #copyBlock} has met. */
    public int copiedVersion() {
        return version;
    }

    /** Copies a whole back-up that fits into memory, for the cluster of that id. */
    public SnapshotBuilder copy(final Snapshot backup, final long clusterId) {
        final SnapshotBuilder restored = new SnapshotBuilder();
        restored.begin(clusterId, backup.lastIndex(), backup.lastTerm(), backup.lastIndex());
        final SnapshotBlockReader blocks = new SnapshotBlockReader(backup);
        blocks.next();
        while (blocks.next()) {
            copyBlock(blocks.section(), blocks.buffer(), blocks.offset(), blocks.length(),
                    restored);
        }
        return restored;
    }

    /** Copies a block of the back-up, other than its first, and puts the new members in. */
    public void copyBlock(final int section, final DirectBuffer body, final int offset,
            final int length, final SnapshotBuilder restored) {
        switch (section) {
            case SnapshotBlock.CONFIGURATION -> {
                version = version(body, offset);
                final MutableDirectBuffer encoded =
                        members.withClusterIdentity(identity, true).encode();
                Configuration.markVersion(encoded, version);
                restored.configuration(encoded, 0, encoded.capacity());
            }
            case SnapshotBlock.END -> restored.end();
            default -> restored.copyBlock(section, body, offset, length);
        }
    }

    /**
     * Starts the empty log after the restored snapshot, and appends the new cluster's
     * configuration. The entry is durable once the storage is closed.
     *
     * <p>Two restores with one name write the same identity and the same entry. So the member skips
     * a random number of terms, and the first leader begins the history again in its own term. The
     * ids of sessions then differ between the two.
     */
    public void beginLog(final Storage disk) {
        final Snapshot snapshot = disk.snapshots().newest();
        final long term = snapshot.lastTerm() + 1;
        final DirectBuffer entry = Configuration.forced(members.members())
                .withClusterIdentity(identity, true).withFloorMs(floorMs).encode();
        disk.votes().store(random == 0 ? term : LastResort.termFarAbove(term, random),
                VoteStore.NOBODY, 0);
        disk.log().resetTo(snapshot.lastIndex(), snapshot.lastTerm());
        disk.log().append(term, EntryType.CONFIGURATION, entry, 0, entry.capacity());
        disk.log().endBatch();
    }
}
