package io.quorate.internal.raft;

import io.quorate.port.Snapshot;
import io.quorate.port.SnapshotStore;
import io.quorate.raft.Configuration;
import io.quorate.raft.Role;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Log compaction (§7): has the {@link SnapshotReceiver} that replaces the log by a leader's
 * snapshot, and tells the node what it needs to take a snapshot of its own and which entries it
 * may then drop. Only the node's thread may call it.
 */
public final class Compaction {
    /**
     * A snapshot on its way from the leader.
     *
     * @param lastIndex the last entry that it covers
     * @param written   its bytes that are written here
     * @param length    all its bytes
     */
    public record Reception(long lastIndex, long written, long length) {
    }

    final SnapshotReceiver receiver;
    private final RaftState state;
    private final Follower follower;
    private final ProgressTracker tracker;

    Compaction(final RaftState state, final SnapshotStore store, final Follower follower,
            final ProgressTracker tracker) {
        this.state = state;
        this.follower = follower;
        this.tracker = tracker;
        receiver = new SnapshotReceiver(state, follower, store);
    }

    /** The term of an entry in the log, or of the one just before the first. */
    public long termAt(final long index) {
        return state.log.termAt(index);
    }

    /** The configuration in effect at an applied entry, encoded for a snapshot. */
    public DirectBuffer configurationAsOf(final long index) {
        final MutableDirectBuffer encoded = state.membership.asOf(index).encode();
        Configuration.markVersion(encoded, state.upgrade.versionAt(index));
        return encoded;
    }

    /**
     * Returns the index of the configuration entry in effect at {@code index}; 0 for the initial
     * configuration.
     */
    public long configurationIndexAsOf(final long index) {
        return state.membership.indexAsOf(index);
    }

    /** Whether this member is receiving a snapshot, and so needs the snapshot store for itself. */
    public boolean isReceiving() {
        return receiver.isReceiving();
    }

    /** The snapshot that this member is receiving; null if there is none. Allocates. */
    public Reception reception() {
        return receiver.reception();
    }

    /**
     * Sets the supplier that tells whether a snapshot is being restored, for the leader to know.
     */
    public void watchRestore(final BooleanSupplier isRestoring) {
        follower.watchRestore(isRestoring);
    }

    /** Sets whether a snapshot that has arrived must wait before it replaces the log. */
    public void keepLog(final boolean isInUse) {
        receiver.isLogInUse = isInUse;
    }

    /** Returns the highest index that is durable on all members; 0 unless this member leads. */
    public long matchedByAll() {
        long lowest = state.durableIndex();
        for (final ReplicationProgress peer : tracker.peers()) {
            lowest = Math.min(lowest, peer.matchIndex());
        }
        return state.role() == Role.LEADER ? lowest : 0;
    }

    /**
     * Returns the last index of the oldest snapshot that this leader is sending;
     * {@link Long#MAX_VALUE} if it sends none. Later entries must stay in the log.
     */
    public long lowestIndexInTransfer() {
        long lowest = Long.MAX_VALUE;
        for (final ReplicationProgress peer : tracker.peers()) {
            final Snapshot snapshot = peer.snapshotTransfer.snapshot();
            lowest = snapshot == null ? lowest : Math.min(lowest, snapshot.lastIndex());
        }
        return lowest;                           // a leader that steps down cancels its transfers
    }
}
