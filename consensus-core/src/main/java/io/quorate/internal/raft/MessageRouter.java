package io.quorate.internal.raft;

import io.quorate.internal.frames.MessageType;
import io.quorate.internal.messages.AppendEntries;
import io.quorate.internal.messages.AppendReply;
import io.quorate.internal.messages.Check;
import io.quorate.internal.messages.CheckReply;
import io.quorate.internal.messages.ExecutionReport;
import io.quorate.internal.messages.InstallSnapshot;
import io.quorate.internal.messages.ReadReply;
import io.quorate.internal.messages.ReadRequest;
import io.quorate.internal.messages.RequestVote;
import io.quorate.internal.messages.SnapshotReply;
import io.quorate.internal.messages.TimeoutNow;
import io.quorate.internal.messages.VoteReply;
import io.quorate.port.Outbound;
import io.quorate.raft.Role;
import io.quorate.wire.Message;

/**
 * Applies Raft's rule of terms (§5.1) to each received message, then passes it to the part that
 * handles it: a newer term is adopted, a message of an older one has no other effect than a reply.
 */
final class MessageRouter {
    private static final int NOBODY = 0;

    private final Raft raft;
    private final RaftState state;
    private final Membership membership;
    private final Election election;
    private final AppendReply notice;
    private final int[] staleLeaders = new int[MemberSlots.CAPACITY];      // ids, by slot

    MessageRouter(final Raft raft) {
        this.raft = raft;
        state = raft.state;
        membership = state.membership;
        election = raft.election;
        notice = state.fromSelf(AppendReply.allocated());
    }

    /**
     * Passes a message to its handler. Ignores messages of other clusters, which may share an
     * address or a {@code cluster.id}.
     */
    void route(final Message message) {
        if (!state.cluster.isOwn(message)) {
            membership.countRefused();
            return;
        }
        if (!state.upgrade.admits(message)) {
            return;
        }
        switch (message.type()) {
            case MessageType.REQUEST_VOTE -> onRequestVote((RequestVote) message);
            case MessageType.VOTE_REPLY -> onVoteReply((VoteReply) message);
            case MessageType.APPEND_ENTRIES -> onAppendEntries((AppendEntries) message);
            case MessageType.APPEND_REPLY -> onAppendReply((AppendReply) message);
            case MessageType.INSTALL_SNAPSHOT -> onInstallSnapshot((InstallSnapshot) message);
            case MessageType.SNAPSHOT_REPLY -> onSnapshotReply((SnapshotReply) message);
            case MessageType.READ_REQUEST -> onReadRequest((ReadRequest) message);
            case MessageType.READ_REPLY -> onReadReply((ReadReply) message);
            case MessageType.TIMEOUT_NOW -> onTimeoutNow((TimeoutNow) message);
            case MessageType.CHECK -> onCheck((Check) message);
            case MessageType.CHECK_REPLY -> onCheckReply((CheckReply) message);
            case MessageType.EXECUTION_REPORT -> onExecutionReport((ExecutionReport) message);
            default -> throw new IllegalArgumentException(
                    "message type " + message.type() + " is not one between members");
        }
    }

    /**
     * Passes a vote request to the {@link Election}, unless this member's storage was replaced.
     * Candidates that this member's configuration does not list yet are accepted too.
     * The candidate checks the storage against its own log.
     */
    private void onRequestVote(final RequestVote request) {
        final int slot = membership.senderSlot(request);
        if (slot >= 0 && !state.isSurelyDisplaced()) {
            state.upgrade.onRequestVote(request);
            election.onRequestVote(request, slot);
        }
    }

    private void onVoteReply(final VoteReply reply) {
        final int slot = membership.senderSlot(reply, reply.identity());
        if (slot >= 0) {
            election.onVoteReply(reply, slot);
        } else {
            election.tally.noteOtherStorage(reply.from());
        }
    }

    private void onAppendEntries(final AppendEntries message) {
        if (isFromLeader(message, message.promiseNs()) && mayStore(message)) {
            election.timer.onRoundTrip(message.roundTripNs());
            raft.troubles().onAppendEntries(message);
            raft.follower.onAppendEntries(message);
        }
    }

    /** A member that has diverged keeps its state, as it may be the only one that is right. */
    private void onInstallSnapshot(final InstallSnapshot message) {
        if (isFromLeader(message, message.promiseNs()) && !state.comparison.isSilenced()
                && mayStore(message)) {
            raft.compaction.receiver.onInstallSnapshot(message);
        }
    }

    private boolean mayStore(final Message message) {
        final boolean isMarked = state.upgrade.mayStore(message);
        if (!isMarked) {
            raft.follower.onHeldUp();
        }
        return isMarked;
    }

    /**
     * Whether a message comes from the current leader, which this member then follows. An outdated
     * leader is sent the newer term. Late messages of one that has resigned are dropped.
     */
    private boolean isFromLeader(final Message message, final long promiseNs) {
        final int slot = membership.senderSlot(message);
        if (slot < 0) {
            return false;
        }
        if (message.term() < state.term()) {
            staleLeaders[slot] = message.from();
            return false;
        }
        if (message.term() == state.term() && election.timer.hasLeaderResigned()) {
            return false;
        }
        if (message.term() > state.term() || state.leaderId() != message.from()) {
            Invariants.require(message.term() > state.term() || state.leaderId() == 0,
                    "two leaders in one term (§5.2)", state);
            election.followTerm(message.term(), message.from());
        }
        election.onHeartbeat(message, promiseNs);
        return true;
    }

    private void onAppendReply(final AppendReply reply) {
        final int slot = membership.senderSlot(reply, reply.identity());
        if (slot >= 0 && reply.term() > state.term()) {
            election.followTerm(reply.term(), 0);
        } else if (slot >= 0 && reply.term() == state.term() && state.role() == Role.LEADER) {
            raft.leader.onAppendReply(reply, slot);
        }
    }

    private void onSnapshotReply(final SnapshotReply reply) {
        final int slot = membership.senderSlot(reply, reply.identity());
        if (slot >= 0 && reply.term() > state.term()) {
            election.followTerm(reply.term(), 0);
        } else if (slot >= 0 && reply.term() == state.term() && state.role() == Role.LEADER) {
            raft.leader.onSnapshotReply(reply, slot);
        }
    }

    private void onReadRequest(final ReadRequest request) {
        final int slot = slotInTerm(request, 0);
        if (slot >= 0 && state.role() == Role.LEADER) {
            raft.leader.onReadRequest(request, slot);
        }
    }

    private void onReadReply(final ReadReply reply) {
        if (slotInTerm(reply, reply.from()) < 0 || state.leaderId() != reply.from()) {
            return;
        }
        state.requireSameHistory(reply.readIndex(), reply.term());   // an entry of the leader's own
        if (raft.reads.onReadReply(reply)) {
            raft.follower.onLeaderCommit(reply.readIndex());
        }
    }

    private void onTimeoutNow(final TimeoutNow message) {
        if (slotInTerm(message, message.from()) < 0) {
            return;
        }
        if (message.isResignation()) {
            election.onResignation(message.from());
        } else if (state.leaderId() == message.from() && state.lastIndex() >= message.lastIndex()) {
            raft.follower.majority.onAskedToLead();
            takeOverIfDue();
        }
    }

    private void takeOverIfDue() {
        if (state.role() == Role.FOLLOWER
                && election.candidacy.obstacle(RoleChangeReason.TRANSFER) == Candidacy.Obstacle.NONE
                && raft.follower.majority.isTransferDue()) {
            election.startForTransfer();
        }
    }

    /**
     * Handles a health check. Checks of older terms are answered too, so that their senders learn
     * the current term.
     */
    private void onCheck(final Check check) {
        final int slot = adoptTerm(check, 0);
        if (slot >= 0) {
            raft.checks.onCheck(check, slot);
        }
    }

    private void onCheckReply(final CheckReply reply) {
        final int slot = slotInTerm(reply, 0);
        if (slot >= 0 && MajorityProbe.isAnswer(reply)) {
            raft.follower.majority.onAnswer(slot);
            takeOverIfDue();
        } else if (slot >= 0) {
            raft.checks.onCheckReply(reply, slot);
        }
    }

    /** What was executed is committed, so the term does not matter. */
    private void onExecutionReport(final ExecutionReport report) {
        final int slot = membership.senderSlot(report);
        if (slot >= 0) {
            state.comparison.onReport(report, slot);
        }
    }

    /** Like {@link #adoptTerm}, but returns -1 if the message is of an older term. */
    private int slotInTerm(final Message message, final int leaderId) {
        final int slot = adoptTerm(message, leaderId);
        return message.term() == state.term() ? slot : -1;
    }

    /**
     * Adopts a newer term and returns the sender's slot; -1 if the sender is refused.
     *
     * @param leaderId the leader of the newer term; 0 if the message does not tell
     */
    private int adoptTerm(final Message message, final int leaderId) {
        final int slot = membership.senderSlot(message);
        if (slot >= 0 && message.term() > state.term()) {
            election.followTerm(message.term(), leaderId);
        }
        if (slot >= 0 && message.from() == state.leaderId() && message.term() == state.term()) {
            election.timer.onLeaderMessage();
        }
        return slot;
    }

    /** Sends the current term to leaders of older terms from which messages have arrived. */
    int emitToStaleLeaders(final Outbound outbound) {
        int sent = 0;
        for (int slot = 0; slot < membership.slots.limit(); slot++) {
            if (staleLeaders[slot] != NOBODY && outbound.send(staleLeaders[slot],
                    notice.term(state.term()).identity(state.identity()))) {
                staleLeaders[slot] = NOBODY;
                sent++;
            }
        }
        return sent;
    }
}
