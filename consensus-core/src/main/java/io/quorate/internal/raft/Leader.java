package io.quorate.internal.raft;

import io.quorate.internal.messages.AppendEntries;
import io.quorate.internal.messages.AppendReply;
import io.quorate.internal.messages.ReadRequest;
import io.quorate.internal.messages.SnapshotReply;
import io.quorate.port.Outbound;
import io.quorate.port.Snapshot;
import io.quorate.port.SnapshotStore;
import io.quorate.wire.Message;

/**
 * Leads the cluster (§5.3): replicates the log to every peer, commits entries of its own term that
 * a quorum has on disk, and steps down when no quorum acknowledges it any more (thesis §6.2).
 */
final class Leader {
    final LeadershipTransfer transfer;
    final ProgressTracker tracker;
    final Reconfiguration reconfiguration;
    final VoterWallClocks clocks;
    final StalledLeadership stall;
    private final RaftState state;
    private final LeaderLease lease;
    private final Reads reads;
    private final ReadIndexResponder readRequests;
    private final PreferredLeaderPolicy preferredLeader;
    private final FirstEntries firstEntries;
    private final EntrySender entries;
    private final SnapshotSender snapshots;
    private final long[] positions = new long[MemberSlots.CAPACITY];     // one per slot, reused
    private long heartbeatDueNs;
    private long quorumLostNs;                                           // unless replies arrive
    private boolean hasCommitted;                                        // an entry of its own term

    Leader(final RaftState state, final SnapshotStore store, final Reads reads) {
        final AppendEntries message = state.fromSelf(AppendEntries.allocated());
        this.state = state;
        this.reads = reads;
        lease = reads.lease;
        readRequests = new ReadIndexResponder(state, lease);
        transfer = new LeadershipTransfer(state, lease);
        snapshots = new SnapshotSender(state, store);
        clocks = new VoterWallClocks(state);
        stall = new StalledLeadership(state);
        tracker = new ProgressTracker(state, message);
        firstEntries = new FirstEntries(state);
        entries = new EntrySender(state, message, lease, tracker, snapshots);
        preferredLeader = new PreferredLeaderPolicy(state, transfer);
        reconfiguration = new Reconfiguration(state, tracker, lease, transfer);
    }

    /**
     * Starts a term with its {@link FirstEntries}.
     *
     * @param beginsHistory whether this log may lack committed entries
     */
    void begin(final long nowNs, final boolean isInterim, final boolean beginsHistory) {
        lease.begin(state.lastIndex() + 1);
        readRequests.begin();
        clocks.begin();
        entries.begin();
        heartbeatDueNs = nowNs;
        quorumLostNs = nowNs;
        hasCommitted = false;
        tracker.begin(nowNs);
        preferredLeader.begin(nowNs, isInterim);
        reconfiguration.begin();
        firstEntries.begin(beginsHistory);
        firstEntries.append();
    }

    /** Handles a follower's reply, which tells how far the logs agree or rejects an append. */
    void onAppendReply(final AppendReply reply, final int slot) {
        final ReplicationProgress peer = tracker.progress(slot, reply.from());
        if (peer == null || isImpossible(reply)) {
            return;
        }
        if (!isFromCurrentStorage(peer, reply, reply.round())) {
            return;
        }
        reconfiguration.onIdentity(peer.updateIdentity(reply.identity()));
        peer.isUnhealthy(reply.isUnfit());
        peer.onRestoring(reply.isRestoring(), reply.agreedIndex());
        if (reply.isReceiving()) {
            peer.delivery.onReceiving();
        }
        acknowledge(peer, reply.round());
        if (reply.hasWallClock() && lease.rounds.isRemembered(reply.round())) {
            clocks.onReading(slot, reply.wallClockMs(), lease.rounds.sentNs(reply.round()));
        }
        if (reply.isRejected()) {
            peer.rejected(reply.rejectedPrev(),
                    entries.agreementAtMost(reply.hintIndex(), reply.hintTerm()));
            peer.matched(reply.matchIndex(), reply.agreedIndex());
        } else {
            peer.accepted(reply.matchIndex(), reply.agreedIndex());
            peer.onApplied(reply.appliedIndex(), reply.heldEntry());
            state.stateLimits.onReport(peer.id, reply.stateLimit());
        }
    }

    /**
     * Handles a follower's report of how much of a snapshot it has written. The report also counts
     * as contact.
     */
    void onSnapshotReply(final SnapshotReply reply, final int slot) {
        final ReplicationProgress peer = tracker.progress(slot, reply.from());
        if (peer == null || reply.round() > lease.rounds.newest()) {
            return;
        }
        if (isFromCurrentStorage(peer, reply, reply.round())) {
            reconfiguration.onIdentity(peer.updateIdentity(reply.identity()));
        }
        acknowledge(peer, reply.round());
        final Snapshot snapshot = peer.snapshotTransfer.snapshot();
        if (snapshot != null && snapshot.lastIndex() == reply.lastIndex()
                && snapshot.digest() == reply.digest()) {
            peer.snapshotTransfer.onReply(reply.needed(), reply.isGap());
        }
    }

    /**
     * Whether a reply comes from the peer's current incarnation. If the peer has restarted,
     * requests a heartbeat round that asks it at once how far its log goes.
     */
    private boolean isFromCurrentStorage(final ReplicationProgress peer, final Message reply,
            final long round) {
        final boolean isCurrent =
                peer.checkIncarnation(reply.incarnation(), round, lease.rounds.newest() + 1);
        if (!isCurrent) {
            state.staleReplies++;
            lease.requestRound();
        }
        return isCurrent;
    }

    private void acknowledge(final ReplicationProgress peer, final long round) {
        final HeartbeatSendTimes rounds = lease.rounds;
        if (rounds.isRemembered(round)) {
            peer.acknowledged(round, rounds.sentNs(round));
        }
    }

    /** Whether a reply acknowledges entries or rounds that this leader never sent. */
    private boolean isImpossible(final AppendReply reply) {
        return reply.agreedIndex() > state.lastIndex()
                || reply.matchIndex() > reply.agreedIndex()
                || reply.round() > lease.rounds.newest();
    }

    /**
     * Records a follower's request for a read index. It counts only once this leader has forgotten
     * what the follower's earlier process had acknowledged, which {@link Repair} relies on.
     */
    void onReadRequest(final ReadRequest request, final int slot) {
        final ReplicationProgress peer = tracker.progress(slot, request.from());
        if (peer != null && peer.incarnation() == request.incarnation()) {
            readRequests.onReadRequest(request, slot, lease.readIndex(state.commitIndex()));
        }
    }

    /** Starts to transfer leadership to member {@code id}, or to the best voter if that is 0. */
    long transfer(final int id) {
        return transfer.begin(id, tracker.peers());
    }

    /** Commits what a quorum has on disk, if its last entry is of this term (§5.4.2). */
    void advanceCommit() {
        final long reached = reachedWith(state.durableIndex());
        if (reached > state.commitIndex() && state.log.termAt(reached) == state.term()) {
            state.commitTo(reached);
            hasCommitted = true;
        }
    }

    /** Returns the last entry that a quorum has on disk, if this member has that one. */
    long reachedWith(final long ownIndex) {
        for (final ReplicationProgress peer : tracker.peers()) {
            positions[peer.slot] = peer.matchIndex();
        }
        positions[MemberSlots.SELF] = ownIndex;
        return state.membership.quorum().reached(positions);
    }

    private void confirmRounds() {
        for (final ReplicationProgress peer : tracker.peers()) {
            positions[peer.slot] = peer.acknowledgedRound();
            peer.measureRoundTrip(state.nowNs());
        }
        positions[MemberSlots.SELF] = lease.rounds.newest();
        lease.onQuorumReached(state.membership.quorum().reached(positions),
                state.isConfigurationCommitted());
        reads.onRounds(lease.readIndex(state.commitIndex()));
    }

    /**
     * Starts the heartbeat rounds that are due and counts the acknowledged ones.
     *
     * @return why this leader must step down; null if it goes on leading
     */
    RoleChangeReason onTime(final long nowNs) {
        if (state.damage.logIndex() > state.commitIndex()) {
            return RoleChangeReason.LOG_DAMAGED;
        } else if (preferredLeader.mustResign(nowNs)) {
            return RoleChangeReason.DIVERGED;
        }
        quorumLostNs = quorumContactNs(nowNs) + state.config.electionTimeoutNsMin() + 1;
        if (nowNs - quorumLostNs >= 0) {
            return RoleChangeReason.QUORUM_LOST;
        }
        firstEntries.append();
        tracker.updateAwaited();
        clocks.onTime(nowNs);
        readRequests.assignRounds(nowNs);
        final boolean isNewRound = nowNs - heartbeatDueNs >= 0;
        if (isNewRound) {
            beginRound(nowNs);
            if (stall.givesWay(tracker.peers(), nowNs)) {
                return RoleChangeReason.REPLICATION_STALLED;
            }
        } else if (lease.isRoundDue(nowNs)) {
            lease.rounds.begin(nowNs);
            requestHeartbeats();
        }
        confirmRounds();             // last: clients that are answered now can join the next round
        readRequests.answerConfirmed(nowNs);
        final boolean goesOn = !hasCommitted || !state.isConfigurationCommitted()
                || reconfiguration.onTime(nowNs, isNewRound);
        return goesOn ? null : RoleChangeReason.NO_LONGER_VOTER;
    }

    private void beginRound(final long nowNs) {
        heartbeatDueNs = nowNs + state.config.heartbeatNs();
        lease.rounds.begin(nowNs);
        for (final ReplicationProgress peer : tracker.peers()) {
            peer.onHeartbeatRound();
            snapshots.onHeartbeatRound(peer);
        }
        tracker.dropRemoved(nowNs);
        tracker.updateDegraded(nowNs);
        tracker.announceRoundTrip(positions);
        final int preferred = preferredLeader.transferTarget(nowNs, tracker.peers());
        if (preferred != 0) {
            transfer.begin(preferred, tracker.peers());
        }
    }

    private void requestHeartbeats() {
        for (final ReplicationProgress peer : tracker.peers()) {
            if (state.membership.quorum().includes(peer.slot)) {
                peer.requestHeartbeat();
            }
        }
    }

    /** Returns the send time of the newest heartbeat round that a quorum has acknowledged. */
    private long quorumContactNs(final long nowNs) {
        for (final ReplicationProgress peer : tracker.peers()) {
            positions[peer.slot] = peer.contactNs() - nowNs;   // differences, as nanoTime may wrap
        }
        positions[MemberSlots.SELF] = 0;
        return nowNs + state.membership.quorum().reached(positions);
    }

    /**
     * Returns how many entries may be proposed now in a frame with {@code length} payload bytes.
     */
    int room(final int length) {
        final RaftLog log = state.log;
        final long uncommitted = log.lastIndex() - state.commitIndex();
        return !firstEntries.areAppended() || !log.hasRoom(length) || transfer.isUnderWay()
                || preferredLeader.isInterim() ? 0
                        : (int) Math.max(0, state.config.maxUncommitted() - uncommitted);
    }

    /**
     * Sends heartbeats and entries first and snapshots last, so that snapshots delay no entries.
     */
    int emit(final Outbound outbound) {
        int sent = entries.emit(tracker.peers(), outbound);
        for (final ReplicationProgress peer : tracker.peers()) {
            sent += snapshots.emit(peer, lease.rounds.newest(), outbound);
        }
        return sent + readRequests.emit(outbound) + transfer.emit(outbound);
    }

    /** When to call {@link #onTime} next if no message arrives before. */
    long nextDueNs() {
        return transfer.nextDueNs(quorumLostNs - heartbeatDueNs < 0 ? quorumLostNs
                : heartbeatDueNs);
    }

    /** Ends the change of members and the snapshot transfers when this leader steps down. */
    void onSteppedDown() {
        reconfiguration.onSteppedDown();
        for (final ReplicationProgress peer : tracker.peers()) {
            peer.cancelSnapshot();
        }
    }
}
