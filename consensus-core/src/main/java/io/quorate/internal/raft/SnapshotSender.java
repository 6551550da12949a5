package io.quorate.internal.raft;

import io.quorate.internal.messages.InstallSnapshot;
import io.quorate.port.Outbound;
import io.quorate.port.Snapshot;
import io.quorate.port.SnapshotStore;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends the newest snapshot, in chunks, to a peer that lacks entries which this log no longer has
 * (§7): a few chunks in each cycle, after the entries for all peers.
 */
final class SnapshotSender {
    private static final int CHUNKS_PER_CYCLE = 4;
    private static final int WINDOW_BYTES_MAX = 512 << 10;   // half of what a receiver buffers

    private final RaftState state;
    private final SnapshotStore store;
    private final InstallSnapshot message;
    private final int windowBytes;
    private final UnsafeBuffer chunk = new UnsafeBuffer(0, 0);
    private final OutgoingSnapshot[] readers = new OutgoingSnapshot[MemberSlots.CAPACITY];

    SnapshotSender(final RaftState state, final SnapshotStore store) {
        this.state = state;
        this.store = store;
        message = state.fromSelf(InstallSnapshot.allocated());
        windowBytes = Math.min(state.config.windowBytes(), WINDOW_BYTES_MAX);
    }

    /**
     * Starts to send the newest snapshot to a peer that is alive, unless the snapshot is damaged or
     * ends before the damage in the log, or this member has diverged.
     */
    void begin(final ReplicationProgress peer) {
        final Snapshot newest = store.newest();
        if (newest != null && isAlive(peer) && !state.damage.isDamaged(newest)
                && newest.lastIndex() >= state.damage.logIndex()
                && !state.comparison.isSilenced()) {
            peer.becomeSnapshot(newest);
            readers[peer.slot] =
                    new OutgoingSnapshot(newest, state.config.clusterId(), state.damage);
        }
    }

    /**
     * Cancels the snapshot transfer if the peer seems dead, so that it stops holding back the log.
     */
    void onHeartbeatRound(final ReplicationProgress peer) {
        if (!isAlive(peer)) {
            peer.cancelSnapshot();
        }
    }

    private boolean isAlive(final ReplicationProgress peer) {
        return state.nowNs() - peer.contactNs() <= state.config.electionTimeoutNsMax();
    }

    int emit(final ReplicationProgress peer, final long round, final Outbound outbound) {
        if (peer.snapshotTransfer.snapshot() == null) {
            readers[peer.slot] = null;
            return 0;
        }
        final OutgoingSnapshot reader = readers[peer.slot];
        int sent = 0;
        while (sent < CHUNKS_PER_CYCLE && peer.snapshotTransfer.isDue(windowBytes)
                && !reader.isDamaged() && send(peer, round, outbound)) {
            sent++;
        }
        if (reader.isDamaged()) {
            peer.cancelSnapshot();           // after the damaged chunk, so the peer drops its copy
        }
        return sent;
    }

    private boolean send(final ReplicationProgress peer, final long round,
            final Outbound outbound) {
        final SnapshotSendProgress transfer = peer.snapshotTransfer;
        final Snapshot snapshot = transfer.snapshot();
        final int room = Math.max(1, outbound.frameCapacity() - message.fixedLength());
        final int length = transfer.nextLength(room);
        if (chunk.capacity() < length) {
            chunk.wrap(new byte[room]);
        }
        if (!readers[peer.slot].read(transfer.sent(), chunk, length)) {
            return false;
        }
        message.term(state.term()).last(snapshot.lastIndex(), snapshot.lastTerm())
                .content(snapshot.length(), snapshot.digest()).offset(transfer.sent())
                .round(round).promiseNs(state.config.promiseNs()).body(chunk, 0, length);
        message.version(state.upgrade.versionInLog());
        if (!outbound.send(peer.id, message, chunk, 0, length)) {
            return false;
        }
        transfer.sent(length);
        return true;
    }
}
