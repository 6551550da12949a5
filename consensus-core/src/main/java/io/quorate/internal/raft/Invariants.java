package io.quorate.internal.raft;

import io.quorate.raft.Role;

/**
 * Checks, at the end of every duty cycle, what must always hold for one member and between two
 * cycles. A violation is a bug and stops the node, as a stopped node does no harm.
 */
final class Invariants {
    private long term;
    private int votedFor;
    private int leaderId;
    private Role role = Role.FOLLOWER;
    private long commitIndex;
    private long commitTerm;
    private long lastIndex;

    /** Checks the member's invariants, also against its state at the last call. */
    void check(final RaftState state) {
        final long lastNow = state.log.lastIndex();
        require(state.durableIndex() <= lastNow, "durable beyond the log", state);
        require(state.commitIndex() <= lastNow, "commit beyond the log", state);
        require(state.commitIndex() >= commitIndex, "commit went back", state);
        require(state.term() >= term, "term went back", state);
        require(state.role() != Role.PRE_CANDIDATE && state.role() != Role.CANDIDATE
                || state.membership.mayLead(state.commitIndex()),
                "a member that is no voter started an election (§6)", state);
        if (state.term() == term) {
            checkWithinTerm(state, lastNow);
        }
        if (state.commitIndex() > commitIndex) {
            checkCommitted(state);
        }
        remember(state, lastNow);
    }

    private void checkWithinTerm(final RaftState state, final long lastNow) {
        require(votedFor == 0 || state.votedFor() == votedFor, "a vote changed (§5.2)", state);
        require(leaderId == 0 || state.leaderId() == 0 || state.leaderId() == leaderId,
                "two leaders in one term (§5.2)", state);
        require(role != Role.LEADER || state.role() != Role.LEADER || lastNow >= lastIndex,
                "a leader removed entries (§5.3)", state);
    }

    private void checkCommitted(final RaftState state) {
        final boolean isKept = commitIndex < state.log.firstIndex() - 1
                || state.log.termAt(commitIndex) == commitTerm;
        require(isKept, "a committed entry changed (§5.4)", state);
        require(state.role() != Role.LEADER
                || state.log.termAt(state.commitIndex()) == state.term(),
                "an earlier term's entry committed by counting (§5.4.2)", state);
    }

    private void remember(final RaftState state, final long lastNow) {
        if (state.commitIndex() != commitIndex) {
            commitIndex = state.commitIndex();
            commitTerm = state.log.termAt(commitIndex);
        }
        leaderId = state.term() == term && state.leaderId() == 0 ? leaderId : state.leaderId();
        term = state.term();
        votedFor = state.votedFor();
        role = state.role();
        lastIndex = lastNow;
    }

    /**
     * Throws an error that stops the node unless {@code holds} is true; {@code breach} describes
     * the broken rule.
     */
    static void require(final boolean holds, final String breach, final RaftState state) {
        if (!holds) {
            throw new InvariantViolation(breach + ": " + state);
        }
    }
}
