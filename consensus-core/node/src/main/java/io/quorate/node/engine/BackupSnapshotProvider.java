package io.quorate.node.engine;

import io.quorate.port.Snapshot;
import io.quorate.raft.OutgoingSnapshot;
import io.quorate.raft.Raft;
import io.quorate.raft.Reads;

/**
 * Provides the snapshot of one back-up. It first learns a read index, as a linearizable read does,
 * so that the snapshot has all that was acknowledged before the back-up began. It moves on whenever
 * its client asks.
 */
final class BackupSnapshotProvider {
    private static final long UNKNOWN = -1;

    /** Retained; null until there is one. */
    Snapshot snapshot;
    /** Reads and checks it; null until there is one. */
    OutgoingSnapshot reader;
    /** Rises whenever the snapshot makes progress. */
    long progress;
    /** The time of the client's last request. */
    long usedNs;

    private final Raft raft;
    private final SnapshotManager snapshots;
    private long epoch = UNKNOWN;            // of the read number
    private long readNumber;
    private long readIndex = UNKNOWN;
    private boolean isAsked;
    private long seenIndex;
    private long seenBytes;

    BackupSnapshotProvider(final Raft raft, final SnapshotManager snapshots) {
        this.raft = raft;
        this.snapshots = snapshots;
    }

    /** Does the next step towards a snapshot, if there is none yet. */
    void prepare(final long appliedIndex) {
        if (snapshot != null || !hasReadIndex()) {
            return;
        }
        final Snapshot newest = snapshots.newest();
        if (newest != null && newest.lastIndex() >= readIndex
                && !raft.storedDamage().isDamaged(newest)) {
            snapshot = newest;
            snapshot.retain();
            reader = new OutgoingSnapshot(newest, snapshots.clusterId(), raft.storedDamage());
        } else if (appliedIndex < readIndex) {
            noteProgress(appliedIndex, 0);
        } else if (!isAsked) {
            isAsked = true;
            snapshots.ask();
        } else {
            noteProgress(snapshots.newestIndex(), snapshots.writtenBytes());
        }
    }

    private boolean hasReadIndex() {
        final Reads reads = raft.reads();
        if (readIndex == UNKNOWN && (epoch != reads.epoch() || readNumber == Raft.NOT_LEADER)) {
            epoch = reads.epoch();
            readNumber = reads.join(false);
        } else if (readIndex == UNKNOWN && reads.confirmed() >= readNumber) {
            readIndex = reads.readIndex();
        }
        return readIndex != UNKNOWN;
    }

    /** Raises the progress counter if the snapshot is a new one, or longer than ever before. */
    private void noteProgress(final long index, final long bytes) {
        if (index != seenIndex || bytes > seenBytes) {
            seenIndex = index;
            seenBytes = bytes;
            progress++;
        }
    }

    void close() {
        if (snapshot != null) {
            snapshot.release();
        }
    }
}
