package io.quorate.internal.raft;

import io.quorate.internal.messages.RequestVote;
import io.quorate.internal.messages.VoteRefusal;
import io.quorate.internal.messages.VoteReply;
import io.quorate.internal.raft.ClusterFounding.Answer;
import io.quorate.port.Outbound;
import io.quorate.port.VoteStore;
import io.quorate.raft.Configuration;
import io.quorate.raft.Role;
import io.quorate.wire.Message;
import java.util.Arrays;
import java.util.Set;

/**
 * Prevents members with empty logs from founding a second cluster beside one that is paused, starts
 * late or has lost disks. An empty candidate wins only if all other listed members have answered,
 * in that very election, that they are empty and list the same members. Only an operator's order
 * lets it go on without silent members, which the order names: see {@link ClusterFounding}.
 *
 * <p>With {@link RaftConfig#waitsForOrder}, an empty member takes part only in an ordered election,
 * because it cannot tell a first start from a lost disk. Once it has voted in one, it has been
 * there from the start. It then goes on voting, so that a founding survives a crash of its first
 * leader. It stores that fact as its own id, in the place of the member that has a log.
 *
 * <p>A member that hears of a log stores who has it. It then starts no election, and votes for no
 * empty candidate, until its own log names the members: the list in its file may not be the
 * cluster's.
 *
 * <p>A candidate's vote requests ask the voters. All other questions are inquiries.
 */
final class BootstrapGuard {
    private static final int RETRIES_PER_HEARTBEAT = 8;
    private static final int ORDER_TIMEOUTS = 5;
    /** Members that have just started on a busy host need some seconds to connect. */
    private static final long ORDER_NS_MIN = 10_000_000_000L;
    private static final long NO_ELECTION = 0;

    private final RaftState state;
    private final RequestVote inquiry;
    private final long listDigest;
    private final long silenceNs;
    private final long retryNs;
    private final long orderNs;
    private final Answer[] answers = new Answer[MemberSlots.CAPACITY];     // the newest, by slot
    private final long[] answeredNs = new long[MemberSlots.CAPACITY];
    private final long[] askAtNs = new long[MemberSlots.CAPACITY];
    private final boolean[] hasAnsweredElection = new boolean[MemberSlots.CAPACITY];
    private final boolean[] isEmptyInElection = new boolean[MemberSlots.CAPACITY];
    private long electionNumber = NO_ELECTION;
    private boolean isBegun;
    private Set<Integer> orderedWithout;                 // null while there is no order
    private long orderedNs;

    BootstrapGuard(final RaftState state) {
        final RaftConfig config = state.config;
        this.state = state;
        inquiry = state.fromSelf(RequestVote.allocated());
        listDigest = digest(config.configuration());
        silenceNs = config.electionTimeoutNsMin();
        retryNs = config.heartbeatNs();
        orderNs = Math.max(ORDER_NS_MIN, ORDER_TIMEOUTS * config.electionTimeoutNsMax());
        Arrays.fill(answers, Answer.SILENT);
    }

    /**
     * Returns a hash of the members' ids and roles. It omits addresses, which may differ between
     * configuration files.
     */
    private static long digest(final Configuration listed) {
        long digest = 0;
        for (final Configuration.Member member : listed.members()) {
            digest = (digest + ((long) member.id() << 8 | member.before().code()))
                    * 0x9E37_79B9_7F4A_7C15L;
            digest ^= digest >>> 32;
        }
        return digest | Long.MIN_VALUE;
    }

    /** Returns a hash of the members in this member's configuration file; always negative. */
    long listDigest() {
        return listDigest;
    }

    // ---- questions ------------------------------------------------------------------------------

    /** Starts asking the other members whether they have a log, unless that has begun already. */
    void begin() {
        if (!isBegun) {
            isBegun = true;
            // most elections end before and need no inquiry
            Arrays.fill(askAtNs, state.nowNs() + retryNs);
        }
    }

    /** Resets the members' answers when this member starts a pre-vote or a vote. */
    void onElection(final long number) {
        if (state.lastIndex() > 0) {
            return;
        }
        begin();
        electionNumber = number;
        Arrays.fill(hasAnsweredElection, false);
        Arrays.fill(isEmptyInElection, false);
        for (final Configuration.Member member : state.configuration().members()) {
            askAtNs[slotOf(member.id())] = state.nowNs() + (member.isVoter() ? retryNs : 0);
        }
    }

    private boolean isAsking() {
        return isBegun && state.lastIndex() == 0 && state.leaderId() == 0
                && state.configuration().member(state.id) != null;
    }

    /**
     * Asks each member, once a heartbeat, whether it has a log. Skips those that get a vote
     * request.
     */
    int emit(final Outbound outbound) {
        if (!isAsking()) {
            return 0;
        }
        int sent = 0;
        for (final Configuration.Member member : state.configuration().members()) {
            final int slot = slotOf(member.id());
            final boolean isAsked = state.role() != Role.FOLLOWER && member.isVoter()
                    && !hasAnsweredElection[slot];
            if (slot != MemberSlots.SELF && !isAsked && state.nowNs() - askAtNs[slot] >= 0
                    && outbound.send(member.id(), inquiryTo(member))) {
                askAtNs[slot] = state.nowNs() + retryNs;
                sent++;
            }
        }
        return sent;
    }

    /** Builds the request that asks {@code member} whether it has a log. */
    private RequestVote inquiryTo(final Configuration.Member member) {
        return inquiry.term(state.term() + 1).inquiry(true).preVote(true).ordered(isOrdered())
                .electionNumber(member.isVoter() ? NO_ELECTION : electionNumber)
                .identity(state.identity());
    }

    /**
     * Returns how long a candidate waits before it repeats a vote request while answers are
     * missing.
     */
    long quickRetryNs() {
        return retryNs / RETRIES_PER_HEARTBEAT;
    }

    /** Returns when to repeat the inquiries, or {@code otherwiseNs} if that is earlier. */
    long nextDueNs(final long otherwiseNs) {
        final long dueNs = state.nowNs() + retryNs;
        return isAsking() && dueNs - otherwiseNs < 0 ? dueNs : otherwiseNs;
    }

    // ---- answers --------------------------------------------------------------------------------

    /** Records a reply to a vote request or to an inquiry. */
    void onReply(final VoteReply reply, final int slot) {
        if (state.lastIndex() > 0) {
            return;
        }
        final boolean isOfElection =
                electionNumber != NO_ELECTION && reply.electionNumber() == electionNumber;
        answers[slot] = answerIn(reply);
        answeredNs[slot] = state.nowNs() + reply.remainingNs();    // a refusal holds so long
        askAtNs[slot] = answeredNs[slot] + retryNs;
        hasAnsweredElection[slot] |= isOfElection;
        isEmptyInElection[slot] = answers[slot] == Answer.EMPTY
                && (isOfElection || isEmptyInElection[slot]);
        // A first entry that is not durable may be gone after a crash, and was never acknowledged.
        if (reply.hasLog() && !reply.isLogVolatile()) {
            remember(reply.from());
        }
    }

    /**
     * Answers an empty member's question of whether a log exists, in the form of a vote refusal.
     */
    VoteRefusal answerInquiry(final RequestVote request) {
        if (state.lastIndex() > 0) {
            return VoteRefusal.LOG_BEHIND;
        }
        if (state.repair.isUnderWay()) {
            return VoteRefusal.REPAIRING;
        }
        if (!state.membership.hasBeenMember()) {
            return VoteRefusal.NOT_NAMED;
        }
        return knowsLog(request.isOrdered()) ? VoteRefusal.ANOTHER_HAS_LOG
                : VoteRefusal.ONLY_ASKED;
    }

    /** Returns what a vote reply says about the sender's log and its list of members. */
    private Answer answerIn(final VoteReply reply) {
        if (reply.hasLog()) {
            return Answer.HAS_LOG;
        }
        return switch (reply.refusal()) {
            case ANOTHER_HAS_LOG, HEARS_LEADER, PROMISED, REPAIRING -> Answer.KNOWS_LOG;
            case NOT_NAMED -> Answer.JOINS;
            default -> reply.listDigest() == 0 || reply.listDigest() == listDigest ? Answer.EMPTY
                    : Answer.LISTS_OTHERS;
        };
    }

    /**
     * Handles a leader's message while this log has no configuration yet. If the leader has
     * committed one, this member must wait for that log (§5.4.1). Otherwise the cluster is still
     * being founded, and this member stays free to lead.
     */
    void onLeaderMessage(final Message message) {
        if (state.membership.index() > 0) {
            return;
        }
        if (message.isIdentityCommitted() && message.clusterIdentity() != ClusterIdentity.UNKNOWN) {
            remember(message.from());
        } else if (!isFounder()) {
            storeLogHolder(VoteStore.NOBODY);
        }
    }

    /**
     * Forgets who had a log, as that member is empty by now. The member's first entry ends the
     * order, and the veto would then hold for ever.
     */
    void onVotedByOrder() {
        storeLogHolder(state.config.waitsForOrder() ? state.id : VoteStore.NOBODY);
    }

    private boolean isFounder() {
        return state.logHolder() == state.id;
    }

    private void storeLogHolder(final int id) {
        if (state.logHolder() != id) {
            state.storeLogHolder(id);
        }
    }

    private void remember(final int holder) {
        if (state.logHolder() == VoteStore.NOBODY) {
            state.storeLogHolder(holder);
        }
    }

    /** What a listed member has answered within the shortest election timeout. */
    Answer answerOf(final int id) {
        final int slot = slotOf(id);
        return state.nowNs() - answeredNs[slot] > silenceNs ? Answer.SILENT : answers[slot];
    }

    private int slotOf(final int id) {
        return state.membership.slots.slotOf(id);
    }

    // ---- decisions ------------------------------------------------------------------------------

    /**
     * Returns the id of a member known to have a log, while this member's log names no members;
     * else 0.
     */
    int logHolder() {
        return state.membership.index() == 0 && !isFounder() ? state.logHolder() : VoteStore.NOBODY;
    }

    /** An order overrules this memory only while that member answers, as it may be empty by now. */
    private boolean remembersLog(final boolean isFoundingOrdered) {
        final int holder = logHolder();
        return holder != VoteStore.NOBODY && !(isFoundingOrdered
                && state.configuration().member(holder) != null
                && answerOf(holder) != Answer.SILENT);
    }

    /** Whether this member must not start elections, as it lacks a log that another has. */
    boolean waitsForLog() {
        return remembersLog(isOrdered());
    }

    /** Whether this member must not start elections, as it is empty and has no order. */
    boolean waitsForOrder() {
        return state.config.waitsForOrder() && state.lastIndex() == 0 && !isOrdered();
    }

    /** Whether this member refuses its vote, because it may have lost its disk. */
    boolean withholdsVote(final RequestVote request) {
        return state.config.waitsForOrder() && state.lastIndex() == 0 && !isFounder()
                && !request.isOrdered();
    }

    /**
     * Returns whether another member is known to have a log, so that a candidate with an empty log
     * must be refused.
     */
    boolean knowsLog(final boolean isFoundingOrdered) {
        for (final Configuration.Member member : state.configuration().members()) {
            if (answerOf(member.id()) == Answer.HAS_LOG) {
                return true;
            }
        }
        return remembersLog(isFoundingOrdered);
    }

    /**
     * Returns whether this candidate may found the cluster. Every other member must have reported
     * an empty log, unless it is silent and an operator has named it.
     */
    boolean mayFound() {
        for (final Configuration.Member member : state.configuration().members()) {
            if (member.id() != state.id && !isEmptyInElection[slotOf(member.id())]
                    && !(isLeftOut(member.id()) && !answerOf(member.id()).isObjection())) {
                return false;
            }
        }
        return true;
    }

    // ---- an operator's order --------------------------------------------------------------------

    /** Lets this member found the cluster for a while, even if those members stay silent. */
    void order(final Set<Integer> without) {
        orderedWithout = without;
        orderedNs = state.nowNs();
    }

    void withdrawOrder() {
        orderedWithout = null;
    }

    boolean isOrdered() {
        return orderedWithout != null && state.lastIndex() == 0
                && state.nowNs() - orderedNs < orderNs;
    }

    /** Whether all members have had time to answer since the order. */
    boolean hasWaitedForSilent() {
        return isOrdered() && state.nowNs() - orderedNs >= silenceNs;
    }

    private boolean isLeftOut(final int id) {
        return hasWaitedForSilent() && orderedWithout.contains(id);
    }
}
