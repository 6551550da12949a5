package io.quorate.internal.raft;

import io.quorate.detector.DetectorSettings;
import io.quorate.internal.detector.Detectors;
import io.quorate.internal.detector.FailureDetector;
import io.quorate.internal.detector.FollowerCheck;
import io.quorate.internal.messages.Check;
import io.quorate.internal.messages.CheckReply;
import io.quorate.port.Outbound;
import io.quorate.raft.Role;

/**
 * Sends health checks and answers them, as Elasticsearch does. A follower checks its leader if its
 * failure detector asks for it; a leader checks its followers if that is configured. The duty cycle
 * itself answers, so that an answer proves that the cycle is running. A follower that fails its
 * checks is counted as inactive until it answers again; no member is removed for it.
 */
final class PeerHealthChecks {
    private static final int NOBODY = 0;

    private final RaftState state;
    private final ElectionTimer electionTimer;
    private final ProgressTracker tracker;
    private final StalledLeadership stall;
    private final DetectorSettings settings;
    private final Check check;
    private final CheckReply reply;
    private final FollowerCheck[] checks = new FollowerCheck[MemberSlots.CAPACITY];
    private final int[] ids = new int[MemberSlots.CAPACITY];     // of the checked members, by slot
    private final int[] replyTo = new int[MemberSlots.CAPACITY];       // ids, by slot
    private final long[] terms = new long[MemberSlots.CAPACITY];
    private final long[] numbers = new long[MemberSlots.CAPACITY];
    private final boolean[] isOfFollower = new boolean[MemberSlots.CAPACITY];
    private long term;                                           // of the checks of followers
    private int inactive;

    PeerHealthChecks(final RaftState state, final ElectionTimer electionTimer,
            final Leader leader) {
        this.state = state;
        this.electionTimer = electionTimer;
        tracker = leader.tracker;
        stall = leader.stall;
        settings = state.config.detection().detector();
        check = state.fromSelf(Check.allocated());
        reply = state.fromSelf(CheckReply.allocated());
    }

    /** Queues the answer to a check; only the newest check of each member is answered. */
    void onCheck(final Check message, final int slot) {
        replyTo[slot] = message.from();
        terms[slot] = message.term();
        numbers[slot] = message.number();
        isOfFollower[slot] = message.isOfFollower();
    }

    /**
     * Passes the reply to a health check on: to that follower's check on a leader, or to the
     * failure detector on a follower. Checks go on during a pre-vote: a member that starts one
     * within a round trip of each heartbeat would otherwise suspect its leader for ever.
     */
    void onCheckReply(final CheckReply message, final int slot) {
        if (message.isOfFollower() && state.role() == Role.LEADER && ids[slot] == message.from()) {
            report(checks[slot], message);
        } else if (!message.isOfFollower() && electionTimer.watchedLeader() == message.from()) {
            report(electionTimer.detector, message);
        }
    }

    /**
     * Reports an answer to a detector; a member that calls itself unhealthy has failed the check.
     */
    private void report(final FailureDetector detector, final CheckReply answer) {
        if (answer.isGood() && !answer.isUnhealthy()) {
            detector.onCheckAnswered(answer.number(), state.nowNs());
        } else if (detector.onCheckRejected(answer.number(), state.nowNs())
                && answer.isUnhealthy()) {
            detector.onUnhealthy(state.nowNs());
        }
    }

    int emit(final Outbound outbound) {
        return switch (state.role()) {
            case LEADER -> checkFollowers(outbound) + sendReplies(outbound);
            case FOLLOWER, PRE_CANDIDATE -> sendCheck(outbound) + sendReplies(outbound);
            case CANDIDATE -> sendReplies(outbound);
        };
    }

    private int sendCheck(final Outbound outbound) {
        final long number = electionTimer.dueCheck();
        if (number == FailureDetector.NO_CHECK || !outbound.send(electionTimer.watchedLeader(),
                check.term(state.term()).number(number).ofFollower(false))) {
            return 0;
        }
        electionTimer.detector.checkSent();
        return 1;
    }

    private int sendReplies(final Outbound outbound) {
        final int limit = state.membership.slots.limit();
        int sent = 0;
        for (int slot = 0; slot < limit; slot++) {
            if (replyTo[slot] != NOBODY) {
                reply.term(state.term()).to(numbers[slot], isOfFollower[slot]).good(isGood(slot))
                        .unhealthy(isUnhealthy());
                if (outbound.send(replyTo[slot], reply)) {
                    replyTo[slot] = NOBODY;
                    sent++;
                }
            }
        }
        return sent;
    }

    /**
     * A member that has given way leads again only if no other can, and hands over by itself. To
     * suspect it meanwhile would only keep its followers from serving reads.
     */
    private boolean isUnhealthy() {
        return state.fitness() == Fitness.UNFIT && !stall.forbidsLeading();
    }

    /**
     * Whether this member is still the leader, or the follower, that the check's sender expects.
     */
    private boolean isGood(final int slot) {
        final boolean doesItsPart = isOfFollower[slot] ? state.leaderId() == replyTo[slot]
                : state.role() == Role.LEADER;
        return terms[slot] == state.term() && doesItsPart;
    }

    /**
     * Handles the end of member {@code id}'s process: a follower suspects that leader, and a leader
     * counts that follower as inactive.
     */
    void onConnectionLost(final int id) {
        final int slot = state.membership.slots.slotOf(id);
        if (state.role() == Role.FOLLOWER && state.leaderId() == id) {
            electionTimer.onConnectionLost();
        } else if (state.role() == Role.LEADER && slot > MemberSlots.SELF && checks[slot] != null
                && ids[slot] == id) {
            checks[slot].onConnectionLost(state.nowNs());
        }
    }

    /** Sends the checks that are due, and counts the inactive followers. */
    private int checkFollowers(final Outbound outbound) {
        if (!settings.hasFollowerChecks()) {
            return 0;
        }
        int sent = 0;
        int failed = 0;
        for (final ReplicationProgress peer : tracker.peers()) {
            final FollowerCheck follower = checkOf(peer);
            failed += follower.isSuspicious(state.nowNs()) ? 1 : 0;
            final long number = follower.dueCheck();
            if (number != FailureDetector.NO_CHECK && outbound.send(peer.id,
                    check.term(state.term()).number(number).ofFollower(true))) {
                follower.checkSent();
                sent++;
            }
        }
        inactive = failed;
        term = state.term();
        return sent;
    }

    /**
     * Returns a follower's health check, restarted if the term or the slot's member has changed.
     */
    private FollowerCheck checkOf(final ReplicationProgress peer) {
        if (checks[peer.slot] == null) {
            checks[peer.slot] = Detectors.followerCheck(settings, state.nowNs());
        } else if (term != state.term() || ids[peer.slot] != peer.id) {
            checks[peer.slot].restart(state.nowNs());
        }
        ids[peer.slot] = peer.id;
        return checks[peer.slot];
    }

    /**
     * Returns how many followers fail their health checks in this term; 0 unless this member leads.
     */
    int inactive() {
        return state.role() == Role.LEADER && term == state.term() ? inactive : 0;
    }
}
