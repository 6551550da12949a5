package io.quorate.internal.raft;

import io.quorate.port.Outbound;
import io.quorate.port.Storage;
import io.quorate.raft.ChangeState;
import io.quorate.raft.Configuration;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.Refusal;
import io.quorate.raft.Role;
import io.quorate.raft.TransferOutcome;
import io.quorate.wire.Message;
import java.util.function.IntToLongFunction;
import org.agrona.DirectBuffer;

/**
 * One member of a Raft cluster. It has no thread, clock or socket: the caller runs it in duty
 * cycles, each of which calls, in this order:
 * <ol>
 *   <li>{@link #hear} for each received message, and {@link #propose} for each command;
 *   <li>{@link #onDurable} and {@link #onTime};
 *   <li>{@link #emit}, which sends the messages that have become due;
 *   <li>then the caller applies the entries up to {@link #commitIndex}.
 * </ol>
 * One thread makes all calls. If one throws {@link InvariantViolation} or
 * {@link io.quorate.port.StorageException}, the node must stop.
 */
public final class Raft {
    /** {@link #propose}: this member does not lead. */
    public static final long NOT_LEADER = Refusal.NOT_LEADER;
    /** {@link #propose}: too many entries are uncommitted, or the log has no room yet; retry. */
    public static final long BACK_PRESSURED = Refusal.BACK_PRESSURED;

    final RaftState state;
    final Reads reads;
    final Leader leader;
    final Follower follower;
    final Compaction compaction;
    final Election election;
    final PeerHealthChecks checks;
    private final UnhealthyMemberTracker troubles;
    private final ClusterFounding founding;
    private final RaftStatusView status;
    private final Execution execution;
    private final MessageRouter router;

    /**
     * Opens a member with the term, vote and log of its storage, as a follower.
     *
     * @param nowNs the monotonic time, of any origin
     */
    public Raft(final RaftConfig config, final Storage disk, final long nowNs) {
        state = new RaftState(config, disk, nowNs);
        reads = new Reads(state);
        leader = new Leader(state, disk.snapshots(), reads);
        follower = new Follower(state, leader.clocks);
        compaction = new Compaction(state, disk.snapshots(), follower, leader.tracker);
        election = new Election(state, reads, follower, leader, compaction.receiver);
        checks = new PeerHealthChecks(state, election.timer, leader);
        troubles = new UnhealthyMemberTracker(state, leader.tracker);
        founding = new ClusterFounding(state, election);
        status = new RaftStatusView(this);
        execution = new Execution(this);
        router = new MessageRouter(this);
        follower.begin();
    }

    /** Handles a message from another member. It must be intact, and not of a client's type. */
    public void hear(final Message message) {
        router.route(message);
    }

    /** Returns the state of linearizable reads: which are confirmed, and their read index. */
    public Reads reads() {
        return reads;
    }

    /**
     * Returns how many entries can be proposed now in one frame with {@code payloadLength} bytes.
     */
    public int room(final int payloadLength) {
        return state.role() == Role.LEADER ? leader.room(payloadLength) : 0;
    }

    /**
     * Appends a command to the log, if this member leads and has {@link #room}.
     *
     * @param type one of the {@code EntryType}s that clients send
     * @return its index, {@link #NOT_LEADER} or {@link #BACK_PRESSURED}
     */
    public long propose(final int type, final DirectBuffer payload, final int offset,
            final int length) {
        if (state.role() != Role.LEADER) {
            return NOT_LEADER;
        }
        return room(length) == 0 ? BACK_PRESSURED : append(type, 1, payload, offset, length);
    }

    /** Appends entries for which there was {@link #room} in this cycle; returns the last index. */
    public long append(final int type, final int count, final DirectBuffer payload,
            final int offset, final int length) {
        return state.log.append(state.term(), type, count, payload, offset, length);
    }

    /** Appends a client's entries, whose payload is a head followed by a body. */
    public long append(final int type, final int count, final DirectBuffer head,
            final DirectBuffer body, final int offset, final int length) {
        return state.log.append(state.term(), type, count, head, body, offset, length);
    }

    /**
     * Starts to change the members, if this member leads; {@link #changeState} tells the progress.
     *
     * @return the index of the configuration that it starts with, {@link #NOT_LEADER},
     *         {@link #BACK_PRESSURED} or a {@link Refusal}
     */
    public long change(final MembershipChange change) {
        return state.role() == Role.LEADER
                ? leader.reconfiguration.begin(change, state.nowNs()) : NOT_LEADER;
    }

    /** The progress of the newest change of members that this member started as a leader. */
    public ChangeState changeState() {
        return leader.reconfiguration.changeState();
    }

    /**
     * Starts to transfer leadership, if this member leads. It refuses commands until the transfer
     * has ended, within the shortest election timeout.
     *
     * @param toId the voter that is to lead; 0 for the best one
     * @return the number of the attempt, from 1 on, {@link #NOT_LEADER} or a {@link Refusal}
     */
    public long transfer(final int toId) {
        return state.role() == Role.LEADER ? leader.transfer(toId) : NOT_LEADER;
    }

    /** The outcome of the newest transfer; {@code ABORTED} before there was any. */
    public TransferOutcome transferOutcome() {
        return leader.transfer.outcome();
    }

    /** Returns the cluster's bootstrap: why it waits, and how an operator can force it. */
    public ClusterFounding founding() {
        return founding;
    }

    /** Returns the state of the format upgrade, and of the members that run old builds. */
    public FormatUpgrade upgrade() {
        return state.upgrade;
    }

    /** Returns the limits on how many bytes each member's state machine may hold. */
    public StateSizeLimits stateLimits() {
        return state.stateLimits;
    }

    /** Returns the tracker of members that are silent, behind or otherwise unhealthy. */
    public UnhealthyMemberTracker troubles() {
        return troubles;
    }

    /** Returns how far the members' state machines have come. */
    public Execution execution() {
        return execution;
    }

    /** Returns whether the members have executed the log alike. */
    public ExecutionComparison comparison() {
        return state.comparison;
    }

    /** Returns whether this member has given way, because no quorum received its entries. */
    public StalledLeadership stall() {
        return leader.stall;
    }

    /** Sets what counts a member's pieces; see {@link io.quorate.port.Transport#piecesFrom}. */
    public void watchPieces(final IntToLongFunction piecesFrom) {
        follower.watchPieces(piecesFrom);
    }

    /** Returns the damage that this member has found in its own log and snapshots. */
    public StoredDamage storedDamage() {
        return state.damage;
    }

    /** Returns whether this member is getting back what it has cut off a damaged log. */
    public Repair repair() {
        return state.repair;
    }

    /** Returns the damage that this member has found in entries and snapshots from others. */
    public ReceivedDamage receivedDamage() {
        return state.receivedDamage;
    }

    /** Returns the read-only view of this member for counters, metrics and explanations. */
    public RaftStatusView status() {
        return status;
    }

    /**
     * Sets whether this member is healthy enough to lead. This call alone never ends leadership.
     */
    public void onFitness(final Fitness judged) {
        state.fitness(judged);
    }

    /**
     * Reports that another member's process has ended. Repeat the call in each cycle, after its
     * messages, until the process is back: a late message would otherwise clear the suspicion.
     */
    public void onConnectionLost(final int memberId) {
        checks.onConnectionLost(memberId);
    }

    /**
     * Ends the batch of entries that this cycle appended, and reads how far the log is durable.
     *
     * @return 0 if nothing has changed
     */
    public int onDurable() {
        state.log.storage.endBatch();
        return pollDurable();
    }

    /** Does the same, but leaves it to the caller to end the batch. */
    public int pollDurable() {
        final long commitBefore = state.commitIndex();
        final int installed = compaction.receiver.pollWriter();
        final boolean isDurableChanged = state.pollDurable();
        if (state.role() == Role.LEADER) {
            leader.advanceCommit();
        }
        return isDurableChanged || state.commitIndex() != commitBefore ? 1 : installed;
    }

    /** Whether anything would follow if more of this member's log became durable. */
    public boolean awaitsOwnDisk() {
        return state.role() != Role.LEADER || leader.reachedWith(lastIndex()) > durableIndex();
    }

    /**
     * Runs the timers: suspects a silent leader, starts and decides elections, starts heartbeats.
     *
     * @param nowNs the monotonic time, read after the messages of this cycle were received
     * @return 0 if the role has not changed
     */
    public int onTime(final long nowNs) {
        state.nowNs(nowNs);
        state.repair.onTime(reads);
        election.runTimer();
        leader.transfer.onTime(nowNs);
        final Role roleBefore = state.role();
        switch (roleBefore) {
            case LEADER -> {
                final RoleChangeReason reason = leader.onTime(nowNs);
                if (reason != null) {
                    election.resign(reason);
                }
            }
            case PRE_CANDIDATE, CANDIDATE -> election.countVotes();
            case FOLLOWER -> election.startIfDue();
        }
        return state.role() == roleBefore ? 0 : 1;
    }

    /**
     * Sends each message that has become due, once and in a fixed order. A message that could not
     * be sent stays due. Sends nothing while the term and vote are not durable.
     *
     * @return the number of messages sent
     */
    public int emit(final Outbound outbound) {
        state.checkInvariants();
        state.cluster.update(state.commitIndex());
        if (!state.isHardStateDurable()) {
            return 0;
        }
        final int ofRole = switch (state.role()) {
            case LEADER -> leader.emit(outbound);
            case PRE_CANDIDATE, CANDIDATE -> election.tally.emit(outbound);
            case FOLLOWER -> follower.majority.emit(outbound) + follower.emit(outbound)
                    + compaction.receiver.emit(outbound) + reads.requester.emit(outbound);
        };
        return ofRole + election.replies.emit(outbound) + router.emitToStaleLeaders(outbound)
                + checks.emit(outbound) + election.bootstrap.emit(outbound)
                + election.resignation.emit(outbound) + state.comparison.emit(outbound);
    }

    /** When to call {@link #onTime} next if no message arrives before. */
    public long nextDeadlineNs() {
        return switch (state.role()) {
            case LEADER -> leader.nextDueNs();
            case PRE_CANDIDATE, CANDIDATE ->
                election.tally.nextDueNs(election.timer.deadlineNs());
            case FOLLOWER -> election.resignation.nextDueNs(election.bootstrap.nextDueNs(
                    reads.requester.nextDueNs(
                            election.timer.nextDueNs(election.candidacy.dueNs()))));
        };
    }

    /** Returns this member's role: follower, pre-candidate, candidate or leader. */
    public Role role() {
        return state.role();
    }

    /** The newest term that this member knows of. */
    public long term() {
        return state.term();
    }

    /** The member that has this member's vote in this term; 0 for none. */
    public int votedFor() {
        return state.votedFor();
    }

    /** The leader of this term; 0 while it is not known. */
    public int leaderId() {
        return state.leaderId();
    }

    /** Returns the index of the last entry in the log. */
    public long lastIndex() {
        return state.lastIndex();
    }

    /** Returns the index of the last entry on this member's disk, as of {@link #onDurable}. */
    public long durableIndex() {
        return state.durableIndex();
    }

    /** The last entry known to be committed: all up to it may be applied. */
    public long commitIndex() {
        return state.commitIndex();
    }

    /** Whether an entry of this term is committed, and so all that earlier terms have left. */
    public boolean hasCommittedInTerm() {
        return state.hasCommittedInTerm();
    }

    /**
     * Sets the commit index at startup to {@code index}, which the state machine's own store has
     * already applied. Call it before the first duty cycle.
     */
    public void alreadyCommitted(final long index) {
        state.commitTo(index);
        state.cluster.update(state.commitIndex());
    }

    /** The members, by the newest configuration in the log, committed or not. */
    public Configuration configuration() {
        return state.configuration();
    }

    /** Returns the log index of the newest configuration; 0 for the initial configuration. */
    public long configurationIndex() {
        return state.membership.index();
    }

    /** The wall clocks of the voters, for the log's date. */
    public VoterWallClocks clocks() {
        return leader.clocks;
    }

    /** Returns the part through which the node takes snapshots and drops log entries. */
    public Compaction compaction() {
        return compaction;
    }

    /** Whether this member's storage is not the one in the configuration, so it may not lead. */
    public boolean isDisplaced() {
        return state.isDisplaced();
    }

    /**
     * Returns how many messages were refused as they came from a non-member, or from a member with
     * the wrong storage.
     */
    public long refused() {
        return state.membership.refused();
    }

    /** Returns how many messages were ignored as their entries were damaged or out of order. */
    public long malformed() {
        return state.malformed;
    }

    /** The identity of the cluster that this member belongs to, from its log. */
    public ClusterIdentity cluster() {
        return state.cluster;
    }

    /** Returns this member's incarnation, which identifies this opening of its storage. */
    public Incarnation incarnation() {
        return state.incarnation;
    }

    /** The configurations that are in the log. */
    public Membership membership() {
        return state.membership;
    }

    @Override
    public String toString() {
        return state.toString();
    }
}
