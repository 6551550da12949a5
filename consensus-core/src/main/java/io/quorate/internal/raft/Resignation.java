package io.quorate.internal.raft;

import io.quorate.internal.messages.TimeoutNow;
import io.quorate.port.Outbound;

/**
 * Tells the other members that this one has given up its leadership, so that they need not wait for
 * their timeouts. It may be unable to receive, so it expects no answer. It repeats the notice with
 * each heartbeat until a newer term begins, or until the others have timed out anyway.
 */
final class Resignation {
    private final RaftState state;
    private final TimeoutNow notice;
    private final boolean[] isOwed = new boolean[MemberSlots.CAPACITY];  // by slot
    private long term;                       // that was given up; 0 while no notice is to be sent
    private long repeatNs;
    private long endsNs;

    Resignation(final RaftState state) {
        this.state = state;
        notice = state.fromSelf(TimeoutNow.allocated()).resignation();
    }

    /** Starts the notices for this term. */
    void begin() {
        term = state.term();
        repeatNs = state.nowNs();
        endsNs = state.nowNs() + state.config.electionTimeoutNsMin();
    }

    int emit(final Outbound outbound) {
        if (term != state.term() || term == 0 || state.nowNs() - endsNs >= 0) {
            term = 0;
            return 0;
        }
        final boolean isRepeated = state.nowNs() - repeatNs >= 0;
        repeatNs = isRepeated ? state.nowNs() + state.config.heartbeatNs() : repeatNs;
        final MemberSlots slots = state.membership.slots;
        int sent = 0;
        for (int slot = MemberSlots.SELF + 1; slot < slots.limit(); slot++) {
            isOwed[slot] = (isOwed[slot] || isRepeated)
                    && state.configuration().member(slots.idOf(slot)) != null;
            if (isOwed[slot] && outbound.send(slots.idOf(slot), notice.term(term))) {
                isOwed[slot] = false;
                sent++;
            }
        }
        return sent;
    }

    /** Returns when the notice is repeated, or {@code otherwiseNs} if that is earlier. */
    long nextDueNs(final long otherwiseNs) {
        return term != 0 && repeatNs - otherwiseNs < 0 ? repeatNs : otherwiseNs;
    }
}
