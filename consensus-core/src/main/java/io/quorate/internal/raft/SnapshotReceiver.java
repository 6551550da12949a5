package io.quorate.internal.raft;

import io.quorate.internal.messages.InstallSnapshot;
import io.quorate.internal.messages.SnapshotReply;
import io.quorate.port.Outbound;
import io.quorate.port.Snapshot;
import io.quorate.port.SnapshotStore;
import io.quorate.port.SnapshotWriter;
import io.quorate.port.SnapshotWriter.State;

/**
 * Receives a snapshot from the leader and installs it in place of the log, once it is complete,
 * intact and durable (§7). Chunks may come twice, too early or from a new leader: only those that
 * continue the snapshot count.
 */
final class SnapshotReceiver {
    private static final long NOTHING_REPORTED = -1;

    /** Whether the state machine may be reading the log, which must then not be replaced. */
    boolean isLogInUse;
    private final RaftState state;
    private final Follower follower;
    private final SnapshotStore store;
    private final SnapshotReply reply;
    private SnapshotWriter writer;           // null while none is being received
    private int senderId;
    private long length;
    private long digest;
    private long accepted;
    private long round;
    private long term;                       // of that round
    private long reportedWritten = NOTHING_REPORTED;
    private boolean isReplyDue;
    private boolean isGap;

    SnapshotReceiver(final RaftState state, final Follower follower, final SnapshotStore store) {
        this.state = state;
        this.follower = follower;
        this.store = store;
        reply = state.fromSelf(SnapshotReply.allocated());
    }

    /** Stores a snapshot chunk from the leader, or replies that this log has those entries. */
    void onInstallSnapshot(final InstallSnapshot message) {
        if (!isPossible(message)) {
            state.malformed++;
            return;
        }
        if (!message.isBodySound()) {
            state.receivedDamage.record(ReceivedDamage.Kind.CHUNK, message.from(),
                    message.lastIndex());
            return;
        }
        senderId = message.from();
        round = message.term() > term ? message.round() : Math.max(round, message.round());
        term = message.term();
        state.requireSameHistory(message.lastIndex(), message.lastTerm());
        if (!isNeeded(message.lastIndex(), message.lastTerm())) {
            follower.onSnapshotAgreed(message.lastIndex(), message.round());
            return;
        }
        if (!isSameSnapshot(message)) {
            if (isDurable()) {
                return;                      // a complete snapshot is about to be installed
            }
            begin(message);
        }
        write(message);
    }

    private static boolean isPossible(final InstallSnapshot message) {
        return message.lastIndex() > 0
                && message.lastTerm() > 0 && message.lastTerm() <= message.term()
                && message.offset() >= 0 && message.bodyLength() > 0
                && message.offset() <= message.length() - message.bodyLength();
    }

    /** Whether this log lacks the snapshot's last entry. */
    private boolean isNeeded(final long lastIndex, final long lastTerm) {
        return lastIndex > state.commitIndex() && !state.log.holds(lastIndex, lastTerm);
    }

    private boolean isSameSnapshot(final InstallSnapshot message) {
        return writer != null && writer.lastIndex() == message.lastIndex()
                && writer.lastTerm() == message.lastTerm() && length == message.length()
                && digest == message.digest();
    }

    private boolean isDurable() {
        return writer != null && writer.state() == State.DURABLE;
    }

    private void begin(final InstallSnapshot message) {
        writer = store.begin(message.lastIndex(), message.lastTerm());
        length = message.length();
        digest = message.digest();
        accepted = 0;
        reportedWritten = NOTHING_REPORTED;
    }

    private void write(final InstallSnapshot message) {
        final long skipped = accepted - message.offset();
        isReplyDue |= skipped >= message.bodyLength();      // a repetition
        isGap |= skipped < 0;
        if (skipped >= 0 && skipped < message.bodyLength()) {
            accepted += writer.offer(message.buffer(), message.fixedLength() + (int) skipped,
                    message.bodyLength() - (int) skipped);
            if (accepted == length) {
                writer.finish();
            }
        }
    }

    /** Installs the snapshot once it is on disk; returns 0 if nothing has changed. */
    int pollWriter() {
        if (writer == null) {
            return 0;
        }
        if (accepted == length || accepted > writer.written()) {
            follower.onHeldUp();
        }
        final State writerState = writer.state();
        if (writerState == State.DURABLE) {
            final Snapshot snapshot = store.newest();
            if (isNeeded(snapshot.lastIndex(), snapshot.lastTerm())) {
                if (isLogInUse || !state.log.storage.isReadyToReset()) {
                    return 0;                // tries again in the next cycle, without waiting
                }
                state.install(snapshot);
            }
            follower.onSnapshotAgreed(snapshot.lastIndex(), term == state.term() ? round : 0);
            writer = null;
        } else if (writerState == State.DAMAGED) {
            if (store.isReady()) {           // else this disk has failed, which the store reports
                state.receivedDamage.record(ReceivedDamage.Kind.SNAPSHOT, senderId,
                        writer.lastIndex());
            }
            writer = null;                   // the next chunk starts it again
        } else if (state.commitIndex() >= writer.lastIndex()) {
            abandon();
        }
        return writerState == State.WRITING ? 0 : 1;
    }

    /** Gives up a snapshot that is being received, if there is one. */
    void abandon() {
        if (writer != null) {
            writer.abandon();
            writer = null;
        }
    }

    int emit(final Outbound outbound) {
        if (writer == null || state.leaderId() == 0 || term != state.term()) {
            return 0;
        }
        final long needed = writer.written();
        if (needed <= reportedWritten && !isReplyDue && !isGap) {
            return 0;
        }
        reply.term(state.term()).snapshot(writer.lastIndex(), digest)
                .needed(isGap ? accepted : needed, isGap).round(round)
                .identity(state.identity());
        if (!outbound.send(state.leaderId(), reply)) {
            return 0;
        }
        reportedWritten = needed;
        isReplyDue = false;
        isGap = false;
        return 1;
    }

    /** Whether a snapshot is being received. */
    boolean isReceiving() {
        return writer != null;
    }

    /** The snapshot that is being received; null if there is none. */
    Compaction.Reception reception() {
        return writer == null ? null
                : new Compaction.Reception(writer.lastIndex(), writer.written(), length);
    }
}
