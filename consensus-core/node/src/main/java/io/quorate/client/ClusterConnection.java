package io.quorate.client;

import io.quorate.node.Outcome;
import io.quorate.port.TransportFactory;
import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.CommandRun;
import io.quorate.wire.LeaderNotice;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;

/**
 * Sends a client's calls to the leader and completes them. It finds the leader, keeps one session
 * open (thesis §6.3), sends the commands in order with a window of them unanswered, and resends
 * what was refused or lost.
 * <pre>
 *   waiting ──► window ──► leader
 * </pre>
 * A new round begins when it switches to another member, opens a new session, or resends refused
 * commands. Replies carry the round of their request, so a refusal of an older attempt is ignored.
 * For one thread, which passes the time to {@link #doWork}.
 */
final class ClusterConnection {
    /** How long a member may take to connect before others are asked; far more than it needs. */
    private static final long HEAD_START_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Channel channel;
    private final IntPredicate isConnected;
    private final ClientSettings settings;
    private final LastAnswerByMember asked;
    private final SessionlessCalls sessionless;
    private final BroadcastQueries broadcasts;
    private final ClientEffort effort = new ClientEffort();
    private final WaitingCommands waiting = new WaitingCommands();
    private final CommandWindow window;
    private final RetryDelay retryDelay;
    private final Channel.ReplyHandler onReply = this::onReply;
    private final MemberChooser members;
    private final ClientSession session;
    private Map<Integer, String> addresses;      // as the channel last had them
    private Call newestUrgent;           // null before the first
    private int target;
    private boolean isAtFollower;        // the target answers reads, and does not lead
    private boolean hasLostCommands;     // the target has, and has answered no command since
    private boolean isBlocked;           // calls are due, and it has taken none since blockedNs
    private long blockedNs;
    private int announced;               // a new leader that is still to be followed; else 0
    private long announcedTerm;
    private long nowNs;
    private long heardNs;                // the target's last reply, or when it was chosen
    private long arrivingNs;             // of its incomplete reply, as of the last cycle
    private long targetRound = 1;        // the round in which the target was chosen

    ClusterConnection(final Channel channel, final ClientSettings settings,
            final LastAnswerByMember asked, final long nowNs) {
        this.channel = channel;
        isConnected = this::connect;
        this.asked = asked;
        this.settings = settings;
        this.nowNs = nowNs;
        retryDelay = new RetryDelay(settings.pauseNs(), nowNs);
        heardNs = nowNs;
        addresses = channel.members();
        members = new MemberChooser(settings.members().keySet(), settings.deadNsMin(),
                settings.deadNsMax());
        target = members.nextAfter(0, nowNs);
        window = new CommandWindow(settings.window());
        session = new ClientSession(requestOf(settings), channel, window,
                new CommandSender(requestOf(settings), channel, window, effort), nowNs);
        sessionless = new SessionlessCalls(requestOf(settings), channel, settings, nowNs);
        broadcasts = new BroadcastQueries(requestOf(settings), channel, settings.responseNs());
    }

    private static ClientRequest requestOf(final ClientSettings settings) {
        final ClientRequest request = ClientRequest.allocated();
        request.speaker(settings.clusterId(), 0, 0);
        return request;
    }

    /** Queues a call; a command waits for a place in the window. */
    void add(final Call call) {
        if (call.length > TransportFactory.Settings.BODY_MAX) {
            call.giveUp(Outcome.TOO_LARGE);      // no member takes it, and no frame holds it
            call.release();
        } else if (call.kind.code == ClientRequest.COMMAND) {
            newestUrgent = call.isUrgent() ? call : newestUrgent;
            waiting.add(call);
        } else if (call.answers != null) {
            broadcasts.add(call);
        } else {
            sessionless.add(call);
        }
    }

    /** Returns how many calls are not yet answered. */
    int unanswered() {
        return waiting.size() + window.size() + sessionless.size();
    }

    /** Runs one duty cycle: handles replies, checks timeouts, and sends what is due. */
    int doWork(final long now) {
        nowNs = now;
        int work = 0;
        try {
            work += channel.poll(onReply);
        } finally {
            work += sessionless.expire(now);       // calls end in time even if the channel fails
            waiting.expire(now);
            window.expire(now);
            if (!broadcasts.isEmpty()) {
                final Map<Integer, String> known = channel.members();
                work += broadcasts.doWork((known.isEmpty() ? settings.members() : known).keySet(),
                        target, now);
            }
        }
        followMembers();
        followNotice();
        checkTarget();
        if (session.isEnded && now - session.endedNs > settings.responseNs()) {
            leaveSession(true);
        }
        if (retryDelay.isOver(now)) {
            work += sendOrMoveOn();
        }
        channel.flush();
        return work;
    }

    /** Reads go first, unless they could take all room in the channel from an urgent command. */
    private int sendDue() {
        return newestUrgent == null || newestUrgent.isDone
                ? sessionless.sendDue(target, nowNs) + session.sendDue(waiting, target, nowNs)
                : session.sendDue(waiting, target, nowNs) + sessionless.sendDue(target, nowNs);
    }

    // ---- replies --------------------------------------------------------------------------------

    private void onReply(final ClientReply reply) {
        final Outcome outcome = Outcome.ofCode(reply.outcome());
        if (outcome == null) {
            return;
        }
        if (reply.correlation() == LeaderNotice.CORRELATION) {
            announced = reply.index() >= announcedTerm ? reply.leaderId() : announced;
            announcedTerm = Math.max(announcedTerm, reply.index());
            members.expectNoLateReply();
            return;
        }
        if (BroadcastQueries.ownsCorrelation(reply.correlation())) {
            broadcasts.onReply(outcome, reply);
            return;
        }
        final long correlation = reply.correlation();
        if (sessionless.takesProbeReply(correlation)) {
            return;
        }
        asked.answered(nowNs);
        heardNs = nowNs;
        if (SessionlessCalls.ownsCorrelation(correlation)) {
            onSessionless(outcome, reply);
            return;
        }
        final long round = CommandSender.round(correlation, window.round());
        final boolean isOfTarget = round >= targetRound;
        if (isOfTarget) {
            members.answered(target);
        }
        if (!CommandSender.isOfSession(correlation)) {
            session.repliedNs = nowNs;
            hasLostCommands = false;
            onCommand(CommandSender.seq(correlation, window.first()), round, outcome, reply);
        } else {
            session.endProbe();
            if (isOfTarget) {
                onSession(outcome, reply);
            }
        }
        if (outcome == Outcome.COMMITTED && members.forgivesSilence(reply.leaderId(), round)) {
            returnTo(reply.leaderId(), !CommandSender.isOfSession(correlation));
        }
    }

    private void onSessionless(final Outcome outcome, final ClientReply reply) {
        final CallKind kind = sessionless.awaiting(reply.correlation());
        if (kind != null) {
            members.answered(target);
            isAtFollower = outcome == Outcome.ANSWERED && reply.leaderId() != target;
        }
        if (kind == CallKind.LEADER) {
            channel.learnMembers(target);        // the next request may cost it its leadership
        }
        if (kind == CallKind.LEADER && isAtFollower) {
            sessionless.onReply(Outcome.NOT_LEADER, reply, nowNs);
            retryAfter(Outcome.NOT_LEADER, reply);
        } else if (!sessionless.onReply(outcome, reply, nowNs)) {
            retryAfter(outcome, reply);
            if (outcome == Outcome.BACK_PRESSURED && isOtherMember(reply.leaderId())) {
                followLeader(reply.leaderId());  // a follower that is stuck never has room again
            }
        }
    }

    /**
     * Goes back to a leader that was only slow. After its reply to a command, the later ones may
     * still wait there. After its reply to a keep-alive, they are lost and must be repeated.
     */
    private void returnTo(final int leader, final boolean mayHaveCommands) {
        final long round = window.round();
        followLeader(leader);
        if (mayHaveCommands && window.round() != round) {
            session.beginProbe();
        }
    }

    /** Switches to {@code leader} after another member has named it. */
    private void followLeader(final int leader) {
        members.onLeader(leader, nowNs);
        if (isOtherMember(leader) && !members.isDead(leader, nowNs)
                && sessionless.areAllQueries() && connect(leader)) {
            switchTo(leader);
        }
    }

    /**
     * Goes to a new leader at once, as the old one may be silent. A client that only reads stays
     * with a follower that serves it. One that asks for a status or a backup means the member that
     * it has, and stays too.
     */
    private void followNotice() {
        final boolean isReader = session.id == 0 && waiting.isEmpty();
        if (announced == 0 || !sessionless.areAllQueries() || isReader && sessionless.size() == 0) {
            return;
        }
        isAtFollower &= announced != target;
        if (members.isMember(announced) && !(isReader && isAtFollower)) {
            members.answered(announced);
            if (announced != target) {
                switchTo(announced);
            }
            heardNs = nowNs;                     // its silence before it led does not count
            hasLostCommands = false;
            retryDelay.onLeader(nowNs);
        }
        announced = 0;
    }

    private boolean isOtherMember(final int id) {
        return id != target && members.isMember(id);
    }

    private void onSession(final Outcome outcome, final ClientReply reply) {
        session.awaitsReply = false;
        if (outcome == Outcome.COMMITTED && session.id == 0) {
            session.open(reply, settings.window(), nowNs);
            followLeader(reply.leaderId());
        } else if (outcome == Outcome.SESSION_EXPIRED) {
            onSessionEnded();
        } else if (outcome == Outcome.SESSIONS_FULL || outcome == Outcome.UNSUPPORTED) {
            waiting.giveUp(outcome);
        } else if (outcome == Outcome.REFUSED) {         // its key may not write
            while (!waiting.isEmpty()) {
                final Call call = waiting.remove();
                call.fail(outcome, reply);
                call.release();
            }
        } else if (outcome != Outcome.COMMITTED) {
            retryAfter(outcome, reply);
        }
    }

    private void onCommand(final long seq, final long round, final Outcome outcome,
            final ClientReply reply) {
        if (!window.contains(seq) || round < session.round || window.call(seq).isDone) {
            return;
        }
        final Call call = window.call(seq);
        final boolean isNewest = call.round == round;
        if (outcome == Outcome.COMMITTED || outcome == Outcome.ANSWER_TOO_LONG) {
            retryDelay.reset();
            window.batchLimit.onAcknowledged(CommandRun.lengthOf(call.length));
            call.done(outcome, reply);
            window.removeAnswered();
            if (round >= targetRound) {
                followLeader(reply.leaderId());
            }
            return;
        }
        if (isNewest) {
            call.onNoResult(outcome);
        }
        if (outcome == Outcome.SESSION_EXPIRED) {
            onSessionEnded();
        } else if (isNewest && round >= targetRound) {
            onRefusal(call, seq, outcome, reply);
        }
    }

    /** Handles a refusal of the newest attempt: fails the command, or resends it. */
    private void onRefusal(final Call call, final long seq, final Outcome outcome,
            final ClientReply reply) {
        if (outcome == Outcome.TOO_LARGE || outcome == Outcome.UNSUPPORTED
                || outcome == Outcome.REFUSED
                || outcome == Outcome.OVERLOADED && !settings.retriesOverload()
                        && call.isNotExecuted()) {
            call.fail(outcome, reply);
        } else {
            if (outcome == Outcome.OVERLOADED) {
                call.overloaded(reply);
            }
            window.refused(seq, outcome == Outcome.OUT_OF_SEQUENCE);
            retryAfter(outcome, reply);
        }
        window.removeAnswered();
    }

    /** Tries again after a refusal: at the named leader at once, or elsewhere after a delay. */
    private void retryAfter(final Outcome outcome, final ClientReply reply) {
        effort.refused(outcome);
        asked.refused(target, outcome);
        final int hint = reply.leaderId();
        if (outcome == Outcome.NOT_LEADER && isOtherMember(hint)
                && !members.hasJustFailed(hint, nowNs, settings.responseNs())) {
            members.onRedirect(target);
            switchTo(hint);
            return;
        }
        if (outcome == Outcome.NOT_LEADER || outcome == Outcome.STOPPED) {
            final long longNs = 5 * settings.responseNs();       // longer than an election
            switchTo(retryDelay.refusedForNs(nowNs) > longNs
                    ? members.nextAfterManyRefusals(target, nowNs, longNs)
                    : members.nextAfterRefusal(target, nowNs));
            avoidUnconnected();
            if (announcedTerm != 0) {
                retryDelay.slowDown();           // a notice will end the delay
            }
        }
        retryDelay.begin(nowNs, outcome);
    }

    private void switchTo(final int member) {
        isAtFollower &= member == target;
        hasLostCommands &= member == target;
        isBlocked = false;
        target = member;
        channel.forgetRestart(member);
        resendCommands();
        heardNs = nowNs;
        sessionless.resendAll();
    }

    /** Takes over the members that the channel has learned of; the target may have left. */
    @SuppressWarnings("ReferenceEquality")       // the channel keeps the object until they change
    private void followMembers() {
        if (channel.members() != addresses) {
            addresses = channel.members();
            members.members(addresses.keySet());
            if (!members.isMember(target)) {
                switchTo(members.nextAfter(0, nowNs));
            }
        }
    }

    private void resendCommands() {
        window.resendAll();
        targetRound = window.round();
        session.forgetRequests();
    }

    /**
     * Resends the unanswered calls after this client was paused or the target restarted, as their
     * replies may be lost. Also restarts the member's reply timeout.
     */
    void resume(final long now) {
        nowNs = now;
        heardNs = now;
        isBlocked = false;
        if (unanswered() > 0) {
            resendCommands();
            sessionless.resendRepeatable();
        }
    }

    /** Handles a reply which says that the cluster has ended the session. */
    private void onSessionEnded() {
        session.end(nowNs);
        leaveSession(false);
    }

    /**
     * Leaves an ended session, once it is known which commands were not executed. Those commands
     * are resent in the next session; the others end as in doubt.
     *
     * @param isFinal whether to stop waiting for replies
     */
    private void leaveSession(final boolean isFinal) {
        final long firstNotExecuted = window.firstNotExecuted(isFinal);
        if (firstNotExecuted == 0) {
            return;
        }
        session.clear();
        targetRound = window.beginRound();
        window.clear((call, seq) -> {
            if (!call.isDone && seq >= firstNotExecuted) {
                call.forgetAttempts();
                waiting.addFirst(call);
                return;
            }
            if (!call.isDone) {
                call.done(Outcome.INDETERMINATE);
            }
            call.release();
        });
    }

    // ---- time -----------------------------------------------------------------------------------

    /**
     * Switches to another member if the target is gone or replies to nothing. If it replies to
     * requests of one kind only, those of the other were lost, and are resent. Commands get one
     * such chance, because a follower may serve reads although it cannot reach the leader. Reads
     * at a follower get none, because it may serve only local ones.
     */
    private void checkTarget() {
        final boolean hasRestarted = channel.hasRestarted(target);
        if (channel.hasDisconnected(target) || hasRestarted) {
            resume(nowNs);
            sessionless.resendAll();
        }
        final long limitNs = settings.responseNs();
        waitForSlowReply(limitNs);
        final boolean isSessionOverdue = session.isOverdue(nowNs, limitNs);
        if (channel.isGone(target) && unanswered() > 0) {
            leaveTarget();
        } else if (isSessionOverdue || sessionless.isOverdue(nowNs, limitNs)) {
            if (nowNs - heardNs > limitNs || isSessionOverdue && hasLostCommands
                    || isAtFollower && sessionless.awaitsLeader()) {
                leaveTarget();
            } else {
                hasLostCommands |= isSessionOverdue;
                switchTo(target);
            }
            session.beginProbe();
        }
    }

    /** Nothing is overdue while a long reply crosses a slow link: all others are behind it. */
    private void waitForSlowReply(final long limitNs) {
        final long before = arrivingNs;
        arrivingNs = channel.arrivingNs(target);
        if (arrivingNs > limitNs / 4 && arrivingNs != before) {
            heardNs = nowNs;
            session.repliedNs = nowNs;
            sessionless.repliedNs = nowNs;
        }
    }

    private void leaveTarget() {
        asked.silent(target);
        effort.rested();
        if (session.isEnded) {
            leaveSession(true);                  // the replies are lost with that member
        }
        members.failed(target, nowNs);
        members.owes(target, targetRound, window.round());
        switchTo(members.nextAfter(target, nowNs));
        avoidUnconnected();
        if (members.isDead(target, nowNs)) {     // so all are
            retryDelay.begin(nowNs, Outcome.NOT_LEADER);
        } else {
            retryDelay.end(nowNs);
        }
    }

    /**
     * Sends what is due. If the target does not connect, the calls go to the first other member
     * that does. One that is connected, but neither takes nor answers anything, is left as silent.
     */
    private int sendOrMoveOn() {
        final boolean hasDue = sessionless.hasDue() || session.hasDue(waiting);
        final boolean isOpen = !hasDue || connect(target);
        final int sent = isOpen ? sendDue() : 0;
        blockedNs = isBlocked ? blockedNs : nowNs;
        isBlocked = hasDue && sent == 0;
        if (isBlocked && nowNs - blockedNs > settings.responseNs()
                && (!isOpen || nowNs - heardNs > settings.responseNs())) {
            leaveTarget();
        } else if (!isOpen && nowNs - blockedNs > HEAD_START_NS) {
            asked.silent(target);
            avoidUnconnected();
        }
        return sent;
    }

    private boolean connect(final int member) {
        final boolean isOpen = channel.connect(member);
        asked.onConnection(member, isOpen);
        return isOpen;
    }

    private void avoidUnconnected() {
        final int next = connect(target) ? target
                : members.otherThat(isConnected, target, nowNs);
        if (next != target) {
            switchTo(next);
        }
    }

    /** Returns whether a retry becomes due within {@code waitNs}. */
    boolean resumesWithin(final long waitNs) {
        return unanswered() > 0 && !retryDelay.isOver(nowNs) && retryDelay.isOver(nowNs + waitNs);
    }

    /** Asks the cluster to end the session, if there is one, and fails all calls. */
    void close() {
        try {
            session.close(target, nowNs);
        } catch (final RuntimeException | Error ofTransport) {   // the calls must end all the same
            ClientAgent.report(ofTransport);
        }
        window.giveUp(Outcome.STOPPED);
        waiting.giveUp(Outcome.STOPPED);
        sessionless.close();
        broadcasts.close();
        channel.close();
    }

    ClientEffort effort() {
        return effort;
    }

    /** The member to which requests go: the leader, as far as this client knows. */
    int target() {
        return target;
    }
}
