package io.quorate.raft;

import io.quorate.detector.DetectorSettings;
import io.quorate.detector.FailureDetector;
import io.quorate.detector.FollowerCheck;
import io.quorate.port.Outbound;
import io.quorate.wire.Check;
import io.quorate.wire.CheckReply;

/**
 * Finds followers that fail a leader's health checks, if its detector uses checks. A follower
 * that fails them is reported as inactive until it answers again. That has no other effect: no
 * member is removed for it.
 */
final class FollowerHealthChecks {
    private final RaftState state;
    private final ProgressTracker tracker;
    private final DetectorSettings settings;
    private final FollowerCheck[] checks = new FollowerCheck[MemberSlots.CAPACITY];
    private final int[] ids = new int[MemberSlots.CAPACITY];     // of the checked members, by slot
    private long term;                                           // of these checks
    private int inactive;

    FollowerHealthChecks(final RaftState state, final ProgressTracker tracker,
            final DetectorSettings settings) {
        this.state = state;
        this.tracker = tracker;
        this.settings = settings;
    }

    void onCheckReply(final CheckReply reply, final int slot) {
        if (ids[slot] == reply.from()) {
            PeerHealthChecks.report(checks[slot], reply, state.nowNs());
        }
    }

    /** A follower's process has ended: it is inactive until it answers again. */
    void onConnectionLost(final int id) {
        final int slot = state.membership().slots().slotOf(id);
        if (slot > MemberSlots.SELF && checks[slot] != null && ids[slot] == id) {
            checks[slot].onConnectionLost(state.nowNs());
        }
    }

    /** Sends the checks that are due, and counts the inactive followers. */
    int emit(final Outbound outbound, final Check check) {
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

    /** The check of a follower; starts again in a new term or for another member. */
    private FollowerCheck checkOf(final ReplicationProgress peer) {
        if (checks[peer.slot] == null) {
            checks[peer.slot] = settings.followerCheck(state.nowNs());
        } else if (term != state.term() || ids[peer.slot] != peer.id) {
            checks[peer.slot].restart(state.nowNs());
        }
        ids[peer.slot] = peer.id;
        return checks[peer.slot];
    }

    /** Followers that fail their checks in this leader's term. */
    int inactive() {
        return term == state.term() ? inactive : 0;
    }
}
