package io.quorate.internal.raft;

import io.quorate.internal.messages.VoteRefusal;
import io.quorate.raft.Role;

/**
 * Makes a member that has heard from a leader refuse all other candidates for a while, for two
 * reasons (thesis §4.2.3, §6.4.1):
 * <pre>
 *   message ----- stickiness: the shortest election timeout -----| ends early on own suspicion
 *           ----- promise: as long as the leader asked for ------| always kept, after a restart too
 * </pre>
 * Stickiness keeps a member that returns from an outage from deposing a working leader. Each
 * refusal says how long it will last, and the candidate asks again at that moment.
 */
final class LeaderStickiness {
    private final RaftState state;
    private final ElectionTimer timer;
    private long requestedPromiseNs;                 // the longest since the last onTime
    private long stickyUntilNs;
    private long promisedUntilNs;

    /** After a restart, the longest promise ever given counts again in full. */
    LeaderStickiness(final RaftState state, final ElectionTimer timer) {
        this.state = state;
        this.timer = timer;
        promisedUntilNs = state.nowNs() + state.promiseNs();
        stickyUntilNs = state.nowNs();
    }

    /** Records that the leader asks for a lease promise of {@code promiseNs} nanoseconds. */
    void onPromiseRequested(final long promiseNs) {
        requestedPromiseNs = Math.max(requestedPromiseNs, promiseNs);
    }

    /** Renews leader stickiness and the lease promise if a heartbeat has arrived in this cycle. */
    void onTime(final boolean hasHeartbeat) {
        if (hasHeartbeat) {
            stickyUntilNs = state.nowNs() + state.config.electionTimeoutNsMin();
            if (requestedPromiseNs > state.promiseNs()) {
                state.extendPromise(requestedPromiseNs);
            }
            promisedUntilNs = state.nowNs() + Math.max(promiseLeftNs(), requestedPromiseNs);
        }
        requestedPromiseNs = 0;
    }

    /** Ends leader stickiness, so that this member may vote again. A lease promise still holds. */
    void end() {
        stickyUntilNs = state.nowNs();
    }

    /**
     * Returns how long the lease promise still keeps this member from starting an election; 0 or
     * less if there is none.
     */
    long promiseLeftNs() {
        return promisedUntilNs - state.nowNs();
    }

    /**
     * Returns how long this member still refuses every candidate, whatever the candidate's log; 0
     * if it does not.
     */
    long remainingNs() {
        if (state.role() == Role.LEADER) {
            return state.config.electionTimeoutNsMin();    // a leader has contact with a quorum
        }
        final long promised = Math.max(0, promiseLeftNs());
        final boolean isWithoutLeader = state.role() != Role.FOLLOWER || timer.isLeaderSuspected();
        return isWithoutLeader ? promised : Math.max(promised, stickyUntilNs - state.nowNs());
    }

    /** The reason to give a candidate while {@link #remainingNs} is above 0. */
    VoteRefusal refusal() {
        return state.role() != Role.LEADER && promiseLeftNs() > 0 ? VoteRefusal.PROMISED
                : VoteRefusal.HEARS_LEADER;
    }
}
