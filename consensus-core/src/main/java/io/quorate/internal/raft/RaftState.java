package io.quorate.internal.raft;

import io.quorate.internal.messages.HeldEntryState;
import io.quorate.port.Snapshot;
import io.quorate.port.Storage;
import io.quorate.port.VoteStore;
import io.quorate.raft.Configuration;
import io.quorate.raft.Role;
import io.quorate.wire.Message;

/**
 * What the parts of one member share: term, vote, role and leader, the log and how far it is
 * committed, and the time of this duty cycle. {@link Election} changes the role.
 */
final class RaftState {
    final RaftConfig config;
    final int id;
    final Incarnation incarnation;
    final Membership membership;
    final RaftLog log;
    final FormatUpgrade upgrade;
    final StateSizeLimits stateLimits;
    final ClusterIdentity cluster;
    final StoredDamage damage;
    final Repair repair;
    final ExecutionComparison comparison;
    final ReceivedDamage receivedDamage = new ReceivedDamage(this);
    /** Messages ignored as their entries or snapshot chunks were damaged or impossible. */
    long malformed;
    /** The last entry that the node has applied; -1 if it does not say. */
    long appliedIndex = -1;
    /** Whether the node's state machine has been in one call for an election timeout. */
    boolean isStalled;
    /** What the node has reported of the entry after {@link #appliedIndex}. */
    HeldEntryState heldEntry = HeldEntryState.UNKNOWN;
    /** Replies ignored as their sender has since reopened its storage. */
    long staleReplies;
    /** The entries that were last replaced by a leader's; both 0 if none were. */
    long droppedFrom;
    long droppedTo;
    private final VoteStore votes;
    private final long lossTerm;
    private final Invariants invariants = new Invariants();
    private Role role = Role.FOLLOWER;
    private RoleChangeReason roleReason = RoleChangeReason.STARTED;
    private long term;
    private int votedFor;
    private long promiseNs;
    private int logHolder;
    private int leaderId;
    private long commitIndex;
    private long durableIndex;
    private long nowNs;
    private Fitness fitness = Fitness.FIT;

    /** Reads term, vote and log from storage. */
    RaftState(final RaftConfig config, final Storage disk, final long nowNs) {
        this.config = config;
        this.nowNs = nowNs;
        id = config.self();
        votes = disk.votes();
        term = votes.term();
        votedFor = votes.votedFor();
        promiseNs = votes.promiseNs();
        logHolder = votes.logHolder();
        lossTerm = votes.lossTerm();
        incarnation = new Incarnation(votes, config.seed(), nowNs);
        final Snapshot newest = disk.snapshots().newest();
        log = RaftLog.open(disk, config);
        LastResort.requireTermOfOwnEntry(id, log, disk);
        membership = log.membership;
        upgrade = new FormatUpgrade(log, votes, membership);
        stateLimits = new StateSizeLimits(id, membership);
        commitIndex = Math.max(log.firstIndex() - 1, newest == null ? 0 : newest.lastIndex());
        durableIndex = log.storage.durableIndex();
        cluster = new ClusterIdentity(this);
        damage = new StoredDamage(this, disk.snapshots());
        repair = new Repair(this, votes);
        comparison = new ExecutionComparison(this);
    }

    /** Fills in this member as the sender of a reusable message. */
    <M extends Message> M fromSelf(final M message) {
        message.speaker(config.clusterId(), id, incarnation.number());
        return cluster.stamp(message);
    }

    /** Throws {@link InvariantViolation} if a rule of Raft was broken since the last call. */
    void checkInvariants() {
        invariants.check(this);
    }

    Role role() {
        return role;
    }

    /** Why the role or the leader was last set. */
    RoleChangeReason roleReason() {
        return roleReason;
    }

    /** The leader of this term; 0 while it is not known. */
    int leaderId() {
        return leaderId;
    }

    /** Sets the role, and the leader as far as it is known (else 0). */
    void changeRole(final Role newRole, final int newLeaderId, final RoleChangeReason reason) {
        role = newRole;
        roleReason = reason;
        leaderId = newLeaderId;
    }

    // ---- term and vote (Raft's hard state) ------------------------------------------------------

    long term() {
        return term;
    }

    /** The member that has this member's vote in this term; 0 for none. */
    int votedFor() {
        return votedFor;
    }

    /** Starts a newer term with a vote for member {@code vote}, or for {@link VoteStore#NOBODY}. */
    void startTerm(final long newTerm, final int vote) {
        term = newTerm;
        voteFor(vote);
    }

    /** Gives this term's vote to a candidate. */
    void voteFor(final int candidateId) {
        votedFor = candidateId;
        votes.store(term, votedFor, promiseNs);
    }

    /**
     * Returns the longest lease promise that this member has ever given a leader, in nanoseconds.
     */
    long promiseNs() {
        return promiseNs;
    }

    /** Stores a longer promise. No message leaves until it is durable. */
    void extendPromise(final long newPromiseNs) {
        promiseNs = newPromiseNs;
        votes.store(term, votedFor, promiseNs);
    }

    /** The id of another member that is known to have a log; see {@link BootstrapGuard}. */
    int logHolder() {
        return logHolder;
    }

    /**
     * Stores which member is known to have a log, or {@link VoteStore#NOBODY}. No message is sent
     * until that is durable.
     */
    void storeLogHolder(final int memberId) {
        logHolder = memberId;
        votes.storeLogHolder(memberId);
    }

    /** Whether term, vote and promise are on disk. */
    boolean isHardStateDurable() {
        return votes.isDurable();
    }

    /** The identity of this member's storage. */
    long identity() {
        return votes.identity();
    }

    // ---- log and members ------------------------------------------------------------------------

    long lastIndex() {
        return log.lastIndex();
    }

    /**
     * Whether this member may lack entries that it had acknowledged, as an operator has accepted a
     * loss. That ends with the first entry of a later leader, whose log either has all committed
     * entries or begins a new history; see {@link VotesAfterLoss}. A {@link Repair} may cut that
     * entry off again, but then votes only for complete logs.
     */
    boolean mayLackEntries() {
        return LastResort.lastTermForVotes(log) < lossTerm && !repair.isUnderWay();
    }

    /** Returns the index of the last entry on this member's disk, as of {@link #pollDurable}. */
    long durableIndex() {
        return Math.min(durableIndex, log.storage.durableIndex());
    }

    /** Reads from storage how far the log is durable; true if that has changed. */
    boolean pollDurable() {
        final long before = durableIndex;
        durableIndex = log.storage.durableIndex();
        return durableIndex != before;
    }

    long commitIndex() {
        return commitIndex;
    }

    /** Raises the commit index; a lower index changes nothing. */
    void commitTo(final long index) {
        commitIndex = Math.max(commitIndex, index);
    }

    /**
     * Checks an entry of the leader against what is committed here. They can differ only after an
     * accepted loss, when the leader has begun a history without those entries.
     *
     * @throws LostHistoryException if they differ
     */
    void requireSameHistory(final long index, final long leadersTerm) {
        if (index > commitIndex || index == 0) {
            return;
        }
        final long known = Math.max(index, log.firstIndex() - 1);    // earlier terms are not higher
        if (known == index ? leadersTerm != log.termAt(known) : leadersTerm > log.termAt(known)) {
            throw new LostHistoryException(id, leaderId, commitIndex, log.termAt(commitIndex));
        }
    }

    /** Notes entries that a leader's have replaced. */
    void onDropped(final long fromIndex, final long toIndex) {
        droppedFrom = fromIndex;
        droppedTo = toIndex;
    }

    /** Whether an entry of this term is committed (§5.4.2). */
    boolean hasCommittedInTerm() {
        return log.termAt(commitIndex) == term;
    }

    /** Replaces the log by a snapshot, whose entries are all committed. */
    void install(final Snapshot snapshot) {
        log.resetTo(snapshot);
        damage.onTruncated(0);
        commitIndex = snapshot.lastIndex();
    }

    /** The newest configuration in the log, committed or not. */
    Configuration configuration() {
        return membership.current();
    }

    /** Whether the newest configuration is committed. */
    boolean isConfigurationCommitted() {
        return membership.index() <= commitIndex;
    }

    /**
     * Whether the configuration names a different storage for this member, which then may not lead.
     */
    boolean isDisplaced() {
        return !membership.current().acceptsIdentity(id, votes.identity());
    }

    /**
     * Whether this member is displaced by a log that it can trust. After a loss, the
     * entry that admitted its storage may be among the lost ones, so only other members can tell.
     */
    boolean isSurelyDisplaced() {
        return isDisplaced() && !mayLackEntries() && !repair.isUnderWay();
    }

    // ---- time and health ------------------------------------------------------------------------

    /** The monotonic time of this duty cycle. */
    long nowNs() {
        return nowNs;
    }

    void nowNs(final long newNowNs) {
        nowNs = newNowNs;
    }

    /** Whether this member is healthy enough to lead, as its node judges. */
    Fitness fitness() {
        return fitness;
    }

    void fitness(final Fitness newFitness) {
        fitness = newFitness;
    }

    @Override
    public String toString() {
        return "member " + id + " " + role + " term=" + term + " votedFor=" + votedFor
                + " leader=" + leaderId + " first=" + log.firstIndex()
                + " last=" + lastIndex() + " durable=" + durableIndex() + " commit=" + commitIndex
                + " reason=" + roleReason;
    }
}
