package io.quorate.raft;

import io.quorate.detector.ElectionSchedule;
import io.quorate.detector.FailureDetector;
import java.util.SplittableRandom;

/**
 * Decides when this member suspects its leader, and when it starts an election. Messages of a cycle
 * take effect in {@link #onTime}, when the clock is read: a leader is thus never taken to be silent
 * for longer than it was.
 * <pre>
 *   watches its leader -- detector suspects it --> waits for a delay --> starts an election --+
 *       ^                                                 |                     again after ^ |
 *       +------------------ a leader's heartbeat ---------+---------------------- a round --+-+
 * </pre>
 */
final class ElectionTimer {
    private static final int ROUNDS_MAX = 20;    // doubles a slot to far more than a timeout

    final FailureDetector detector;
    private final RaftState state;
    private final ElectionSchedule schedule;
    private final long electionSlotNs;       // time in which one election surely ends
    private boolean isWatchingLeader;        // a leader of this term; else it waits for one
    private long watchedTerm;
    private int watchedId;
    private boolean isLeaderSuspected;
    private long suspectedNs;                // when the newest suspicion began
    private long electionAtNs;               // when to start one, if no leader appears
    private long establishedTerm;            // the last in which an entry was committed
    private boolean isConnectionLost;        // reported since the last onTime
    private boolean isLeaderGone;            // its process has ended, and it has not come back
    private long rankDelayNs;                // time for the preferred members to start first
    private int electionRounds;              // elections since the leader was gone, plus one
    private boolean hasYielded;              // to a preferred member, since there was a leader
    private boolean hasHeartbeat;            // received since the last onTime
    private boolean hasLeaderMessage;        // of any kind, received since the last onTime
    private long lastLeaderMessageNs;
    private long leaderKnownNs;              // the last time there was a leader, or this one led
    private boolean isRestartDue;

    ElectionTimer(final RaftState state) {
        this.state = state;
        final RaftConfig config = state.config;
        final SplittableRandom random = new SplittableRandom(config.seed());
        final long minNs = config.electionTimeoutNsMin();
        final long maxNs = config.electionTimeoutNsMax();
        detector = config.detection().detector().detector(config.heartbeatNs(), minNs, maxNs,
                random, state.nowNs());
        schedule = config.detection().schedule(config.heartbeatNs(), minNs, maxNs, random);
        electionSlotNs = config.electionSlotNs();
        leaderKnownNs = state.nowNs();
        waitForLeader();
    }

    /** Records that this term's leader has sent entries, a heartbeat or part of a snapshot. */
    void onHeartbeat() {
        hasHeartbeat = true;
        hasLeaderMessage = true;
    }

    /** Returns whether a heartbeat has arrived that {@link #onTime} has not processed yet. */
    boolean hasHeartbeat() {
        return hasHeartbeat;
    }

    /** Records a message of this term's leader that does not count as a heartbeat. */
    void onLeaderMessage() {
        hasLeaderMessage = true;
    }

    /**
     * Returns the time of the duty cycle that received the newest message from any leader; 0 before
     * the first.
     */
    long lastLeaderMessageNs() {
        return lastLeaderMessageNs;
    }

    /** Returns when the detector last began to suspect a leader; 0 if it never did. */
    long suspectedNs() {
        return suspectedNs;
    }

    /** Returns how long this member has known no leader, counted from its start at the earliest. */
    long leaderlessNs() {
        return state.nowNs() - leaderKnownNs;
    }

    /** Records that the process of this term's leader has ended, as its host reports. */
    void onConnectionLost() {
        isConnectionLost = true;
    }

    /**
     * Stops watching the old leader when a newer term begins. The election deadline is not
     * postponed by this.
     */
    void forgetLeader() {
        hasHeartbeat = false;
        if (isWatchingLeader && !isLeaderSuspected) {
            final long roundEndsNs = state.nowNs() + schedule.roundNs();
            final long nextNs = detector.deadlineNs();
            electionAtNs = nextNs - roundEndsNs < 0 ? nextNs : roundEndsNs;
        }
        isWatchingLeader = false;
    }

    /** Restarts the wait for a leader at the next {@link #onTime}. */
    void restart() {
        isRestartDue = true;
    }

    /** Sets the election deadline one election timeout from now, and clears any suspicion. */
    void waitForLeader() {
        isWatchingLeader = false;
        isLeaderSuspected = false;
        electionAtNs = state.nowNs() + schedule.roundNs();
    }

    /** Makes an election due now. */
    void expire() {
        electionAtNs = state.nowNs();
    }

    /** Sets the timeout of an election that this member starts. */
    void startElection() {
        schedule.stood();
        electionRounds = Math.min(electionRounds + 1, ROUNDS_MAX);
        startElectionRound();
    }

    /**
     * Sets the timeout for a round of votes. If the leader's process is known to have ended, the
     * timeout starts short and doubles with each election.
     */
    void startElectionRound() {
        waitForLeader();
        if (isLeaderGone) {
            final long endsNs = state.nowNs()
                    + (electionSlotNs + 2 * rankDelayNs << electionRounds);
            electionAtNs = endsNs - electionAtNs < 0 ? endsNs : electionAtNs;
        }
    }

    /**
     * Whether this member may still yield its election to a preferred member. It may do so only
     * once until there is a leader.
     */
    boolean mayYield() {
        return !hasYielded;
    }

    /** Restarts the election timeout, so that a preferred member can finish its election. */
    void yieldElection() {
        hasYielded = true;
        startElectionRound();
    }

    /** Resets the timer after this member has won an election. */
    void onElected() {
        isLeaderGone = false;
        hasYielded = false;
    }

    /** Applies what was received since the last call, then checks whether the leader is silent. */
    void onTime() {
        lastLeaderMessageNs = hasLeaderMessage ? state.nowNs() : lastLeaderMessageNs;
        leaderKnownNs = state.leaderId() == 0 ? leaderKnownNs : state.nowNs();
        hasLeaderMessage = false;
        if (hasHeartbeat) {
            watchLeader();
        } else if (isRestartDue) {
            waitForLeader();
        }
        hasHeartbeat = false;
        isRestartDue = false;
        if (isWatchingLeader) {
            final boolean wasSuspected = isLeaderSuspected;
            applyConnectionLoss();
            updateSuspicion();
            suspectedNs = isLeaderSuspected && !wasSuspected ? state.nowNs() : suspectedNs;
        }
        isConnectionLost = false;
        if (establishedTerm < state.term() && state.leaderId() != 0
                && state.hasCommittedInTerm()) {
            establishedTerm = state.term();
            schedule.established();
        }
    }

    private void watchLeader() {
        final boolean isAnother =
                watchedTerm != state.term() || watchedId != state.leaderId();
        if (isAnother) {
            watchedTerm = state.term();
            watchedId = state.leaderId();
            detector.restart(state.nowNs());
        } else {
            detector.onHeard(state.nowNs());             // failed health checks still count
        }
        isLeaderSuspected &= isWatchingLeader && !isAnother;
        isLeaderGone = false;
        hasYielded = false;
        isWatchingLeader = true;
    }

    /**
     * Schedules an election if the leader's process has ended. All survivors learn of that at once,
     * so each waits one time slot for every member preferred to it. That is faster than a random
     * delay, and avoids split votes.
     */
    private void applyConnectionLoss() {
        if (isConnectionLost) {
            detector.onConnectionLost(state.nowNs());
        }
        if (isConnectionLost && !isLeaderGone) {
            isLeaderGone = true;
            isLeaderSuspected = true;
            electionRounds = 1;
            rankDelayNs = electionSlotNs * ElectionPriority.rank(state.configuration(), state.id,
                    state.leaderId());
            electionAtNs = state.nowNs() + rankDelayNs;
        }
    }

    /**
     * Returns how long this member lets preferred members go first; 0 unless the leader's process
     * is known to have ended.
     */
    long rankDelayNs() {
        return isLeaderGone ? rankDelayNs : 0;
    }

    /** The leader of this term whom the detector judges, also during a pre-vote; 0 for none. */
    int watchedLeader() {
        return watchedTerm == state.term() ? watchedId : 0;
    }

    /** Whether the process of the newest leader is known to have ended. */
    boolean isLeaderGone() {
        return isLeaderGone;
    }

    private void updateSuspicion() {
        final boolean wasSuspected = isLeaderSuspected;
        isLeaderSuspected = detector.isSuspicious(state.nowNs());
        if (isLeaderSuspected && !wasSuspected) {
            electionAtNs = state.nowNs() + schedule.standDelayNs();
        }
    }

    /** Whether the leader is suspected, or no leader has appeared in time. */
    boolean isLeaderSuspected() {
        return isWatchingLeader ? isLeaderSuspected : state.nowNs() - electionAtNs >= 0;
    }

    /** Whether it is time to start an election. */
    boolean isElectionDue() {
        return isLeaderSuspected() && state.nowNs() - electionAtNs >= 0;
    }

    /** Returns the time at which this timer changes its state if no message arrives. */
    long deadlineNs() {
        return isWatchingLeader && !isLeaderSuspected ? detector.deadlineNs() : electionAtNs;
    }

    /**
     * Returns the detector's next deadline if that is before {@code otherwiseNs}. Checks go on
     * while an election waits for its delay or for preferred members, as an answer calls it off.
     */
    long nextDueNs(final long otherwiseNs) {
        final long dueNs = detector.deadlineNs();
        return isWatchingLeader && dueNs - state.nowNs() > 0 && dueNs - otherwiseNs < 0 ? dueNs
                : otherwiseNs;
    }

    /** The number of the check to send to the leader, or {@link FailureDetector#NO_CHECK}. */
    long dueCheck() {
        return watchedLeader() != 0 ? detector.dueCheck() : FailureDetector.NO_CHECK;
    }
}
