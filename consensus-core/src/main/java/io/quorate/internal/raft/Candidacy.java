package io.quorate.internal.raft;

/**
 * Holds every reason for which a member does not start an election, although its timer has expired
 * or it was asked to. None of them has any influence on its votes.
 */
final class Candidacy {
    private static final int LAST_RESORT_TIMEOUTS = 3;     // as health.stand-after by default

    /** What keeps a member from starting an election. */
    enum Obstacle {
        NONE,
        /** It is no voter (thesis §4.2.2). */
        NO_VOTER,
        /** The configuration names another storage for it. */
        OTHER_STORAGE,
        /** It may lack entries that it had acknowledged; see {@link Repair}. */
        REPAIRING,
        /**
         * Its state differs from the majority's; see {@link ExecutionComparison}. If nobody else
         * wins, it leads only to pass on its entries.
         */
        DIVERGED,
        /** Its log is empty, and another member has one; see {@link BootstrapGuard}. */
        LOG_ELSEWHERE,
        /** Its log is empty, and no operator has ordered it to found a cluster. */
        NO_ORDER,
        /** It has given way as leader; see {@link StalledLeadership}. */
        GAVE_WAY,
        /** It is unhealthy, and the node does not call it {@link Fitness#NEEDED} yet. */
        UNHEALTHY,
        /** It has priority 0. That counts only for a while, as it may have the newest entries. */
        PRIORITY_ZERO,
        /** Members of a higher priority go first. */
        OTHERS_FIRST,
        /** It has promised a lease to its leader (thesis §6.4.1). */
        PROMISE;

        /** Whether it ends at a known time, so that the election stays due until then. */
        boolean isDelay() {
            return this == OTHERS_FIRST || this == PROMISE;
        }
    }

    private final RaftState state;
    private final ElectionTimer timer;
    private final LeaderStickiness stickiness;
    private final BootstrapGuard bootstrap;
    private final StalledLeadership stall;
    private final long priorityDelayNs;   // long enough for a preferred member to start first
    private final long lastResortNs;      // without a leader, until members of priority 0 start too

    Candidacy(final RaftState state, final ElectionTimer timer, final LeaderStickiness stickiness,
            final BootstrapGuard bootstrap, final StalledLeadership stall) {
        this.state = state;
        this.timer = timer;
        this.stickiness = stickiness;
        this.bootstrap = bootstrap;
        this.stall = stall;
        final RaftConfig config = state.config;
        priorityDelayNs = config.electionTimeoutNsMax() - config.electionTimeoutNsMin()
                + config.heartbeatNs();
        lastResortNs = LAST_RESORT_TIMEOUTS * config.electionTimeoutNsMax();
    }

    /** Returns what keeps this member from starting an election for that cause. */
    Obstacle obstacle(final RoleChangeReason cause) {
        if (!state.membership.mayLead(state.commitIndex())) {
            return Obstacle.NO_VOTER;
        } else if (state.isDisplaced()) {
            return Obstacle.OTHER_STORAGE;
        } else if (state.repair.isUnderWay()) {
            return Obstacle.REPAIRING;
        } else if (state.comparison.isSilenced() && !(hasOtherVoter() && haveAllOthersTried())) {
            return Obstacle.DIVERGED;
        } else if (cause == RoleChangeReason.TRANSFER) {
            return Obstacle.NONE;                     // the leader has chosen, and has no lease
        } else if (cause == RoleChangeReason.FORCED_BOOTSTRAP) {
            return stickiness.promiseLeftNs() > 0 ? Obstacle.PROMISE : Obstacle.NONE;
        } else if (bootstrap.waitsForLog()) {
            return Obstacle.LOG_ELSEWHERE;
        } else if (bootstrap.waitsForOrder()) {
            return Obstacle.NO_ORDER;
        } else if (stall.forbidsLeading() && hasOtherVoter() && !haveAllOthersTried()) {
            return Obstacle.GAVE_WAY;
        } else if ((state.fitness() == Fitness.UNFIT || state.isStalled) && hasOtherVoter()) {
            return Obstacle.UNHEALTHY;
        } else if (!ElectionPriority.mayStartElection(state.configuration(), state.id)
                && timer.leaderlessNs() < lastResortNs) {
            return Obstacle.PRIORITY_ZERO;
        } else if (state.nowNs() - turnNs() < 0) {
            return Obstacle.OTHERS_FIRST;
        } else if (state.nowNs() - releaseNs() < 0) {
            return Obstacle.PROMISE;
        }
        return Obstacle.NONE;
    }

    /** When the timer has expired, and the obstacles that are delays have ended. */
    long dueNs() {
        return turnNs() - releaseNs() > 0 ? turnNs() : releaseNs();
    }

    private long turnNs() {
        return timer.deadlineNs() + (timer.isTakingTurns() ? 0
                : ElectionPriority.delayNs(state.configuration(), state.id, priorityDelayNs));
    }

    /** All promises end together, so the turns begin anew then. */
    private long releaseNs() {
        return state.nowNs() + stickiness.promiseLeftNs() + timer.rankDelayNs();
    }

    private boolean hasOtherVoter() {
        return ElectionPriority.hasOtherVoter(state);
    }

    /**
     * A member of priority 0 misses the leader, waits as the last resort, and then for its round
     * and its turn. One that gave way twice in a row also waits for those that gave way before it.
     */
    private boolean haveAllOthersTried() {
        final int waits = stall.hasJustFailedTwice() ? 3 : 2;
        return timer.leaderlessNs() >= waits * lastResortNs + priorityDelayNs
                + ElectionPriority.longestDelayNs(state.configuration(), priorityDelayNs);
    }
}
