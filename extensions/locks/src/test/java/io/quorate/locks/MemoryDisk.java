package io.quorate.locks;

import io.quorate.internal.memory.MemoryLog;
import io.quorate.internal.memory.MemorySnapshotStore;
import io.quorate.internal.memory.MemoryVoteStore;
import io.quorate.internal.messages.SnapshotBuilder;
import io.quorate.internal.raft.BackupRestoreBootstrap;
import io.quorate.port.ForwardingVotes;
import io.quorate.port.Snapshot;
import io.quorate.port.SnapshotWriter;
import io.quorate.port.Storage;
import io.quorate.port.VoteStore;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A member's storage in memory, which can go back to a copy or be made from a backup. */
final class MemoryDisk {
    private static final int CLUSTER_ID = 1;
    private static final int TERMS_PER_LOSS = 1_000;

    final MemoryLog log = new MemoryLog(1 << 16, 1 << 14);
    final MemorySnapshotStore snapshots = new MemorySnapshotStore(CLUSTER_ID);
    private final MemoryVoteStore votes;
    private long lossTerm;

    MemoryDisk(final long identity) {
        votes = new MemoryVoteStore(identity);
    }

    Storage open() {
        return new Storage(log, new ForwardingVotes(votes.open()) {
            @Override
            public long lossTerm() {
                return lossTerm;
            }
        }, snapshots);
    }

    /** A copy of the log and the snapshot, which shares the term and the vote with this disk. */
    MemoryDisk copy() {
        final MemoryDisk copy = new MemoryDisk(votes);
        if (log.firstIndex() > 1) {
            copy.log.resetTo(log.firstIndex() - 1, log.termBeforeFirst());
        }
        final UnsafeBuffer run = new UnsafeBuffer(0, 0);
        while (copy.log.lastIndex() < log.lastIndex()) {
            final long last = log.read(copy.log.lastIndex() + 1, log.lastIndex(), 1, run);
            copy.log.appendRun(run, 0, run.capacity(), last);
        }
        copy.log.endBatch();
        final Snapshot newest = snapshots.newest();
        if (newest != null) {
            copy.keep(newest, bytesOf(newest), (int) newest.length());
        }
        return copy;
    }

    private MemoryDisk(final MemoryVoteStore votes) {
        this.votes = votes;
    }

    /** Does what {@code quorate recover} does to a member's files. */
    void acceptLoss() {
        lossTerm = (votes.term() / TERMS_PER_LOSS + 1) * TERMS_PER_LOSS;
        votes.store(lossTerm, VoteStore.NOBODY, votes.promiseNs());
    }

    /** Does what {@code quorate backup restore} does to an empty directory. */
    void restore(final Snapshot backup, final BackupRestoreBootstrap start) {
        final SnapshotBuilder builder = start.copy(backup, CLUSTER_ID);
        keep(backup, builder.buffer(), builder.length());
        start.beginLog(open());
    }

    private static DirectBuffer bytesOf(final Snapshot snapshot) {
        final UnsafeBuffer bytes = new UnsafeBuffer(new byte[(int) snapshot.length()]);
        snapshot.read(0, bytes, 0, bytes.capacity());
        return bytes;
    }

    private void keep(final Snapshot original, final DirectBuffer bytes, final int length) {
        final SnapshotWriter writer = snapshots.begin(original.lastIndex(), original.lastTerm());
        int written = 0;
        while (written < length) {
            written += writer.offer(bytes, written, length - written);
        }
        writer.finish();
    }
}
