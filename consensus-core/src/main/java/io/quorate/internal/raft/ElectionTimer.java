package io.quorate.internal.raft;

import io.quorate.detector.ElectionSettings;
import io.quorate.internal.detector.Detectors;
import io.quorate.internal.detector.ElectionSchedule;
import io.quorate.internal.detector.FailureDetector;
import io.quorate.raft.Role;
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
 * The delay is random, or the members take <i>turns</i> in the order of their rank. They take turns
 * if the leader's process has ended, if it has resigned, and always with {@code election = ranked}.
 */
final class ElectionTimer {
    private static final int ROUNDS_MAX = 20;    // doubles a slot to far more than a timeout
    private static final int TURNS_PER_SLOT = 4; // the shortest turn still outlasts a time slice

    /** What this member thinks of the leader of its term. */
    private enum Watch {
        /** It has heard of none, and waits until {@code electionAtNs}. */
        AWAITED,
        /** The detector watches it, and finds no fault. */
        TRUSTED,
        /** The detector suspects it. Unless it recovers, an election starts at that time. */
        SUSPECTED
    }

    final FailureDetector detector;
    private final RaftState state;
    private final ElectionSchedule schedule;
    private final boolean isRanked;          // by the settings
    private Watch watch;
    private long watchedTerm;
    private int watchedId;
    private long suspectedNs;                // when the newest suspicion began
    private long electionAtNs;               // when to start one, if no leader appears
    private long establishedTerm;            // the last in which an entry was committed
    private boolean isConnectionLost;        // reported since the last onTime
    private boolean isLeaderGone;            // its process has ended, and it has not come back
    private long resignedTerm = -1;          // the newest whose leader has resigned
    private boolean isResignationNew;        // received since the last onTime
    private long roundTripNs;                // to a quorum, as the newest leader told it
    private boolean isTakingTurns;           // from the loss of a leader until a round has failed
    private int rank;                        // how many members have their turns before this one
    private int electionRounds;              // elections since the turns began, plus one
    private boolean hasYielded;              // to another member, since there was a leader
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
        detector = Detectors.detector(config.detection(), config.heartbeatNs(), minNs, maxNs,
                random, state.nowNs());
        schedule = Detectors.schedule(config.detection(), config.heartbeatNs(), minNs, maxNs,
                random);
        isRanked = config.detection().election().kind() == ElectionSettings.Kind.RANKED;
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

    /** Records the round trip that the leader has measured. */
    void onRoundTrip(final long ns) {
        roundTripNs = ns;
    }

    /**
     * Records that member {@code id}, the leader of this term, has given up. That is final, because
     * an entry on the other lane can arrive after the notice. If it counted, this member would
     * refuse its vote for another whole timeout.
     */
    void onResignation(final int id) {
        resignedTerm = state.term();
        watchedId = id;
        isResignationNew = state.role() == Role.FOLLOWER;
    }

    /** Whether the leader of this term has said that it has given up. */
    boolean hasLeaderResigned() {
        return resignedTerm == state.term();
    }

    /**
     * Stops watching the old leader when a newer term begins. The election deadline is not
     * postponed by this.
     */
    void forgetLeader() {
        hasHeartbeat = false;
        if (watch == Watch.TRUSTED) {
            final long roundEndsNs = state.nowNs() + schedule.roundNs();
            final long nextNs = detector.deadlineNs();
            electionAtNs = nextNs - roundEndsNs < 0 ? nextNs : roundEndsNs;
            if (isRanked) {
                takeTurns(electionAtNs);             // the others may have the same deadline
            }
        }
        watch = Watch.AWAITED;
    }

    /** Restarts the wait for a leader at the next {@link #onTime}. */
    void restart() {
        isRestartDue = true;
    }

    /** Sets the election deadline one election timeout from now, and clears any suspicion. */
    void waitForLeader() {
        watch = Watch.AWAITED;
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
            final long endsNs = state.nowNs() + (slotNs() + 2 * rankDelayNs() << electionRounds);
            if (endsNs - electionAtNs < 0) {
                electionAtNs = endsNs;
            }
        }
    }

    /** Leaves the next elections to chance, unless the leader's process is known to have ended. */
    void onRoundFailed() {
        isTakingTurns = isLeaderGone;
    }

    /**
     * Whether this member may let that one go first. It does so only once until there is a leader,
     * and not for the lost leader, because a member that cannot receive asks for ever.
     */
    boolean mayYieldTo(final int id) {
        final boolean isOrdered = isTakingTurns || isRanked && state.role() == Role.PRE_CANDIDATE;
        return isOrdered && !hasYielded && id != watchedId;
    }

    /** Begins the turns anew after one slot, in which another member can finish its election. */
    void yieldTurn() {
        hasYielded = true;
        electionAtNs = state.nowNs() + slotNs() + rankDelayNs();
    }

    /** Resets the timer after this member has won an election. */
    void onElected() {
        isLeaderGone = false;
        isTakingTurns = false;
        hasYielded = false;
    }

    /** Applies what was received since the last call, then checks whether the leader is silent. */
    void onTime() {
        if (hasLeaderMessage) {
            lastLeaderMessageNs = state.nowNs();
        }
        if (state.leaderId() != 0) {
            leaderKnownNs = state.nowNs();
        }
        hasLeaderMessage = false;
        final boolean wasWatching = watch != Watch.AWAITED;
        if (isResignationNew && hasLeaderResigned()) {
            waitForLeader();
            suspectedNs = state.nowNs();
            takeTurns(state.nowNs());
        } else if (hasHeartbeat) {
            watchLeader();
        } else if (isRestartDue) {
            waitForLeader();
        }
        hasHeartbeat = false;
        isRestartDue = false;
        isResignationNew = false;
        if (watch != Watch.AWAITED) {
            final Watch before = watch;
            applyConnectionLoss();
            updateSuspicion(wasWatching);
            if (before == Watch.TRUSTED && watch == Watch.SUSPECTED) {
                suspectedNs = state.nowNs();
            }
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
        if (isAnother || watch != Watch.SUSPECTED) {
            watch = Watch.TRUSTED;
            isTakingTurns = false;
        }
        isLeaderGone = false;
        hasYielded = false;
    }

    /** Begins the turns if the leader's process has ended. */
    private void applyConnectionLoss() {
        if (isConnectionLost) {
            detector.onConnectionLost(state.nowNs());
        }
        if (isConnectionLost && !isLeaderGone) {
            isLeaderGone = true;
            watch = Watch.SUSPECTED;
            takeTurns(state.nowNs());
        }
    }

    /**
     * Schedules an election after one turn for each member that is preferred to this one. All lose
     * their leader at about the same time, so that avoids a split vote without a random delay.
     */
    private void takeTurns(final long fromNs) {
        isTakingTurns = true;
        electionRounds = 1;
        rank = ElectionPriority.rank(state.configuration(), state.id, watchedId);
        electionAtNs = fromNs + rankDelayNs();
    }

    /** The time from a granted pre-vote until the request for the vote has surely come. */
    private long slotNs() {
        return Math.max(state.config.electionSlotNs(), turnNs());
    }

    /**
     * A turn is a little longer than a round trip. After the end of a process it is at least the
     * slot of a local network, because the members learn of that at less equal times.
     */
    private long turnNs() {
        final long shortestNs = state.config.electionSlotNs() / (isLeaderGone ? 1 : TURNS_PER_SLOT);
        return Math.max(shortestNs,
                Math.min(roundTripNs + roundTripNs / 4, state.config.electionTimeoutNsMin() / 2));
    }

    /** Returns how long this member lets preferred members go first; 0 unless they take turns. */
    long rankDelayNs() {
        return isTakingTurns ? rank * turnNs() : 0;
    }

    /** Whether the members take turns, which already lets a higher priority go first. */
    boolean isTakingTurns() {
        return isTakingTurns;
    }

    /** The leader of this term whom the detector judges, also during a pre-vote; 0 for none. */
    int watchedLeader() {
        return watchedTerm == state.term() && !hasLeaderResigned() ? watchedId : 0;
    }

    /** Whether the process of the newest leader is known to have ended. */
    boolean isLeaderGone() {
        return isLeaderGone;
    }

    /**
     * A leader that still sends can fail its checks. Then the suspicion outlasts this member's
     * pre-vote, and the next one comes after a random delay, so that it can follow in between.
     */
    private void updateSuspicion(final boolean wasWatching) {
        if (!detector.isSuspicious(state.nowNs())) {
            watch = Watch.TRUSTED;
            isTakingTurns = false;
        } else if (watch == Watch.TRUSTED) {
            watch = Watch.SUSPECTED;
            if (isRanked && wasWatching) {
                takeTurns(state.nowNs());
            } else {
                electionAtNs = state.nowNs() + schedule.standDelayNs();
            }
        }
    }

    /** Whether the leader is suspected, or no leader has appeared in time. */
    boolean isLeaderSuspected() {
        return watch == Watch.AWAITED ? state.nowNs() - electionAtNs >= 0
                : watch == Watch.SUSPECTED;
    }

    /** Whether it is time to start an election. */
    boolean isElectionDue() {
        return isLeaderSuspected() && state.nowNs() - electionAtNs >= 0;
    }

    /** Returns the time at which this timer changes its state if no message arrives. */
    long deadlineNs() {
        return watch == Watch.TRUSTED ? detector.deadlineNs() : electionAtNs;
    }

    /**
     * Returns the detector's next deadline if that is before {@code otherwiseNs}. Checks go on
     * while an election waits for its delay or for preferred members, as an answer calls it off.
     */
    long nextDueNs(final long otherwiseNs) {
        final long dueNs = detector.deadlineNs();
        return watch != Watch.AWAITED && dueNs - state.nowNs() > 0 && dueNs - otherwiseNs < 0
                ? dueNs : otherwiseNs;
    }

    /** The number of the check to send to the leader, or {@link FailureDetector#NO_CHECK}. */
    long dueCheck() {
        return watchedLeader() != 0 ? detector.dueCheck() : FailureDetector.NO_CHECK;
    }
}
