package io.quorate.internal.raft;

import io.quorate.internal.messages.Check;
import io.quorate.internal.messages.CheckReply;
import io.quorate.port.Outbound;
import io.quorate.raft.Configuration;
import java.util.Arrays;

/**
 * Finds out whether this follower reaches a majority, before it takes over from a working leader.
 * An election that it could not win would still depose that leader.
 *
 * <p>With up to three voters the leader and this member are a majority, and nothing is sent.
 * Otherwise the member sends health checks to the other voters, which every build answers. It does
 * so while its priority is above the leader's, and from the leader's request to take over until it
 * has the answers. While those are overdue it reports itself as unfit, so that the leader chooses
 * another.
 */
final class MajorityProbe {
    private static final long NUMBER = Long.MAX_VALUE;       // no detector counts so far
    /** The leader repeats its request with each heartbeat, for as long as it waits. */
    private static final int REQUEST_HEARTBEATS = 2;

    private final RaftState state;
    private final Check check;
    private final boolean[] hasAnswered = new boolean[MemberSlots.CAPACITY];
    private final long[] answeredNs = new long[MemberSlots.CAPACITY];
    private final long[] isReached = new long[MemberSlots.CAPACITY];     // 1 or 0; reused
    private boolean isAskedToLead;
    private long askedNs;
    private long dueNs;
    private boolean isAsking;            // since the last heartbeat
    private boolean isMissing;

    MajorityProbe(final RaftState state) {
        this.state = state;
        check = state.fromSelf(Check.allocated()).number(NUMBER).ofFollower(false);
    }

    static boolean isAnswer(final CheckReply reply) {
        return reply.number() == NUMBER;
    }

    /** Forgets everything, as the leader or the term has changed. */
    void begin() {
        Arrays.fill(hasAnswered, false);
        isAskedToLead = false;
        isAsking = false;
        isMissing = false;
        dueNs = state.nowNs();
    }

    void onAskedToLead() {
        dueNs = isAskedToLead ? dueNs : state.nowNs();
        isAskedToLead = true;
        askedNs = state.nowNs();
    }

    void onAnswer(final int slot) {
        hasAnswered[slot] = true;
        answeredNs[slot] = state.nowNs();
    }

    /** Whether the leader waits for this member to take over, and it can. True once. */
    boolean isTransferDue() {
        if (!isAskedToLead || !reachesMajority()) {
            return false;
        }
        isAskedToLead = false;
        return state.nowNs() - askedNs <= REQUEST_HEARTBEATS * state.config.heartbeatNs();
    }

    /** Whether this member has lately looked for a majority, and found none. */
    boolean isMissing() {
        return isMissing;
    }

    private boolean reachesMajority() {
        return isAnsweredWithin(state.config.electionTimeoutNsMin());
    }

    /** Whether the leader, this member and those that have answered so lately are a majority. */
    private boolean isAnsweredWithin(final long spanNs) {
        final MemberSlots slots = state.membership.slots;
        for (int slot = 0; slot < slots.limit(); slot++) {
            final boolean isHeard = hasAnswered[slot] && state.nowNs() - answeredNs[slot] < spanNs;
            isReached[slot] = isHeard || !isOther(slot) ? 1 : 0;
        }
        return state.membership.quorum().reached(isReached) == 1;
    }

    private boolean isOther(final int slot) {
        return slot != MemberSlots.SELF && state.membership.slots.idOf(slot) != state.leaderId();
    }

    /** Asks the other voters once a heartbeat, while their answers are needed. */
    int emit(final Outbound outbound) {
        if (state.nowNs() - dueNs < 0 || state.leaderId() == 0) {
            return 0;
        }
        dueNs = state.nowNs() + state.config.heartbeatNs();
        final boolean isWanted = isAskedToLead || isPreferredToLeader();
        isMissing = (isAsking || isPreferredToLeader()) && isWanted && !reachesMajority();
        isAsking = isWanted && !isAnsweredWithin(0);
        int sent = 0;
        for (int slot = 0; isAsking && slot < state.membership.slots.limit(); slot++) {
            if (isOther(slot) && state.membership.quorum().includes(slot) && outbound
                    .send(state.membership.slots.idOf(slot), check.term(state.term()))) {
                sent++;
            }
        }
        return sent;
    }

    /** Until it has caught up, its log may name voters that must not learn this term. */
    private boolean isPreferredToLeader() {
        final Configuration members = state.configuration();
        return state.hasCommittedInTerm() && state.membership.isVoter()
                && ElectionPriority.priority(members, state.id)
                        > ElectionPriority.priority(members, state.leaderId());
    }
}
