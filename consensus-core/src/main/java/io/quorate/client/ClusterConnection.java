package io.quorate.client;

import io.quorate.internal.calls.CallKind;
import io.quorate.internal.frames.CommandRun;
import io.quorate.internal.messages.LeaderNotice;
import io.quorate.node.Outcome;
import io.quorate.port.TransportFactory;
import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import java.util.concurrent.TimeUnit;

/**
 * Sends a client's calls to the leader and completes them. It finds the leader, keeps one session
 * open (thesis §6.3), sends the commands in order with a window of them unanswered, and resends
 * what was refused or lost.
 * <pre>
 *   waiting ──► window ──► leader
 * </pre>
 * A new round begins when it switches to another member, opens a new session, or resends refused
 * commands. Replies carry the round of their request, so a refusal of an older attempt is ignored.
 *
 * <p><b>There is one timeout.</b> The client leaves a member that makes no <i>progress</i> for a
 * response timeout while something waits. Progress is a reply to the oldest unanswered request, or
 * to one that may have queued in front of its reply. Replies to much later requests are none: they
 * show that the oldest is lost, or needs a leader that this member cannot reach. A leader's notice
 * that it is busy is progress too, because no other member could do better.
 *
 * <p>For one thread, which passes the time to {@link #doWork}.
 */
final class ClusterConnection {
    /** How long a member may take to connect before others are asked; far more than it needs. */
    private static final long HEAD_START_NS = TimeUnit.MILLISECONDS.toNanos(100);

    final MemberTable members;
    private final Channel channel;
    private final ClientSettings settings;
    private final SessionlessCalls sessionless;
    private final BroadcastQueries broadcasts;
    private final ClientEffort effort = new ClientEffort();
    private final WaitingCalls waiting;
    private final CommandWindow window;
    private final RetryDelay retryDelay;
    private final Channel.ReplyHandler onReply = this::onReply;
    private final ClientSession session;
    private Call newestUrgent;           // null before the first
    private int target;
    private boolean isAtFollower;        // the target answers reads, and does not lead
    private boolean isBlocked;           // calls were due in the last cycle, and it took none
    private int announced;               // a new leader that is still to be followed; else 0
    private long announcedTerm;
    private long nowNs;
    private long progressNs;             // the target's last, or when something began to wait
    private long oldestSentNs;           // of the unanswered requests, as of the last cycle
    private long arrivingNs;             // of the target's incomplete reply, likewise
    private long targetRound = 1;        // the round in which the target was chosen

    ClusterConnection(final Channel channel, final ClientSettings settings, final long nowNs) {
        this.channel = channel;
        this.settings = settings;
        this.nowNs = nowNs;
        progressNs = nowNs;
        retryDelay = new RetryDelay(settings.pauseNs(), nowNs);
        members = channel instanceof NetworkChannel network ? network.members
                : new MemberTable(settings, channel, nowNs);
        target = members.all.get(0).id;
        members.onChosen(target);
        window = new CommandWindow(settings.window());
        waiting = new WaitingCalls(settings.callNs());
        session = new ClientSession(requestOf(settings), channel, window,
                new CommandSender(requestOf(settings), channel, window, effort));
        sessionless = new SessionlessCalls(requestOf(settings), channel, settings);
        broadcasts =
                new BroadcastQueries(requestOf(settings), channel, members, settings.responseNs());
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
            waiting.add(call, window.size(), nowNs);
        } else if (call.answers != null) {
            broadcasts.add(call);
        } else {
            sessionless.add(call, nowNs);
        }
    }

    /** Returns how many calls are not yet answered. */
    int unanswered() {
        return waiting.size() + window.size() + sessionless.size();
    }

    /** Runs one duty cycle: handles replies, checks timeouts, and sends what is due. */
    int doWork(final long now) {
        nowNs = now;
        members.nowNs = now;
        int work = 0;
        try {
            work += channel.poll(onReply);
            members.followChannel();
        } finally {
            // Calls end in time even if the channel fails.
            work += sessionless.expire(now);
            waiting.expire(window.size(), now);
            window.expire(waiting, now);
            work += broadcasts.isEmpty() ? 0 : broadcasts.doWork(target);
        }
        if (members.choice.conflict() != null) {
            window.giveUp(Outcome.NOT_LEADER);
            waiting.giveUp(Outcome.NOT_LEADER);
            sessionless.giveUp(Outcome.NOT_LEADER);
        }
        if (members.find(target) == null) {
            switchTo(members.choose(0, target, 0));
        }
        followNotice();
        checkTarget();
        if (session.isEnded && now - session.endedNs > settings.responseNs()) {
            leaveSession(true);
        }
        isBlocked = false;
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
        final long correlation = reply.correlation();
        if (outcome == null) {
            return;
        }
        if (correlation == LeaderNotice.CORRELATION) {
            announced = reply.index() >= announcedTerm ? reply.leaderId() : announced;
            announcedTerm = Math.max(announcedTerm, reply.index());
            return;
        }
        if (correlation == LeaderNotice.BUSY) {
            if (reply.leaderId() == target) {
                progressNs = nowNs;
                waiting.onBusy(nowNs);
                sessionless.dueReads.onBusy(nowNs);
            }
            sessionless.onRunning(reply.index(), nowNs + settings.responseNs());
            return;
        }
        if (BroadcastQueries.ownsCorrelation(correlation)) {
            broadcasts.onReply(outcome, reply);
            return;
        }
        members.onAnyAnswer();
        if (SessionlessCalls.ownsCorrelation(correlation)) {
            onSessionless(outcome, reply);
            return;
        }
        final long round = CommandSender.round(correlation, window.round());
        if (round >= targetRound) {
            members.onAlive(target);
        }
        if (!CommandSender.isOfSession(correlation)) {
            onCommand(CommandSender.seq(correlation, window.first()), round, outcome, reply);
            return;
        }
        session.endProbe();
        if (round >= targetRound) {
            noteProgress(session.requestedNs);
            onSession(outcome, reply);
        }
    }

    /** Counts the reply to a request of that time as progress, unless that is much later. */
    private void noteProgress(final long sentNs) {
        if (sentNs - oldestSentNs < settings.responseNs()) {
            progressNs = nowNs;
        }
    }

    private void onSessionless(final Outcome outcome, final ClientReply reply) {
        final Call call = sessionless.awaiting(reply.correlation());
        if (call == null) {
            progressNs = nowNs;                  // newer replies may have queued behind this one
            sessionless.onLateReply(outcome, reply);
            return;
        }
        noteProgress(call.sentNs);
        members.onAlive(target);
        isAtFollower = outcome == Outcome.ANSWERED && reply.leaderId() != target;
        if (call.kind == CallKind.LEADER) {
            channel.learnMembers(target);        // the next request may cost it its leadership
        }
        final Outcome counted =
                call.kind == CallKind.LEADER && isAtFollower ? Outcome.NOT_LEADER : outcome;
        if (!sessionless.onReply(counted, reply, nowNs)) {
            retryAfter(counted, reply);
        }
    }

    /** Leaves a follower for the leader that it names, if the client can reach that one. */
    private void followLeader(final int leader) {
        if (leader != target && members.isWorthReturningTo(leader) && sessionless.areAllQueries()) {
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
        if (members.find(announced) != null && !(isReader && isAtFollower)) {
            members.onAlive(announced);
            if (announced != target) {
                switchTo(announced);
            }
            progressNs = nowNs;                  // its silence before it led does not count
            retryDelay.onLeader(nowNs);
        }
        announced = 0;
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
        noteProgress(call.sentNs);
        if (outcome == Outcome.COMMITTED || outcome == Outcome.ANSWER_TOO_LONG) {
            retryDelay.reset();
            waiting.onAnswer(call, nowNs);
            window.onExecuted();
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
                waiting.pace.onPressure(nowNs);
                window.onOverload(seq);
            }
            window.refused(seq, outcome == Outcome.OUT_OF_SEQUENCE);
            retryAfter(outcome, reply);
        }
        window.removeAnswered();
    }

    /** Tries again after a refusal: at the named leader at once, or elsewhere after a delay. */
    private void retryAfter(final Outcome outcome, final ClientReply reply) {
        effort.refused(outcome);
        members.onRefusal(target, outcome);
        final int named = outcome == Outcome.STOPPED ? 0 : reply.leaderId();
        if (outcome == Outcome.NOT_LEADER || outcome == Outcome.STOPPED
                || outcome == Outcome.INDETERMINATE && named != target) {
            final int left = target;
            switchTo(members.choose(named, left, retryDelay.refusedForNs(nowNs)));
            if (target == named && target != left) {
                return;
            }
            if (announcedTerm != 0) {
                retryDelay.slowDown();           // a notice will end the delay
            }
        } else if (outcome == Outcome.BACK_PRESSURED) {
            followLeader(named);                 // a follower that is stuck never has room again
        }
        retryDelay.begin(nowNs, outcome);
    }

    private void switchTo(final int member) {
        isAtFollower &= member == target;
        target = member;
        progressNs = nowNs;
        members.onChosen(member);
        channel.forgetRestart(member);
        resendCommands();
        sessionless.resendAll();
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
        progressNs = now;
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

    /** Resends what the target has lost, and leaves it if it is gone or makes no progress. */
    private void checkTarget() {
        if (channel.hasDisconnected(target)) {
            resume(nowNs);
            sessionless.resendAll();
        }
        final boolean isWaiting = findOldestSent() || isBlocked;
        if (isLongReplyArriving() || !isWaiting) {
            progressNs = nowNs;
        }
        if (channel.isGone(target) && unanswered() > 0) {
            leaveTarget();
        } else if (nowNs - progressNs > settings.responseNs()) {
            leaveTarget();
            session.beginProbe();
        }
    }

    /** Returns false if no reply is due. An operator's changes do not count, as they take long. */
    private boolean findOldestSent() {
        final Call command = window.oldestSent();
        final Call other = sessionless.oldestRepeatable();
        long waitedNs = session.awaitsReply ? nowNs - session.requestedNs : -1;
        waitedNs = command == null ? waitedNs : Math.max(waitedNs, nowNs - command.sentNs);
        waitedNs = other == null ? waitedNs : Math.max(waitedNs, nowNs - other.sentNs);
        oldestSentNs = nowNs - waitedNs;
        return waitedNs >= 0;
    }

    /** Nothing is overdue while a long reply crosses a slow link: all others are behind it. */
    private boolean isLongReplyArriving() {
        final long before = arrivingNs;
        arrivingNs = channel.arrivingNs(target);
        return arrivingNs > settings.responseNs() / 4 && arrivingNs != before;
    }

    private void leaveTarget() {
        effort.rested();
        if (session.isEnded) {
            leaveSession(true);                  // the replies are lost with that member
        }
        members.onFailure(target);
        switchTo(members.choose(0, target, 0));
        if (members.isDead(target)) {            // so all are
            retryDelay.begin(nowNs, Outcome.NOT_LEADER);
        } else {
            retryDelay.end(nowNs);
        }
    }

    /** Sends what is due. If the target does not connect soon, another member gets the calls. */
    private int sendOrMoveOn() {
        final boolean hasDue = sessionless.hasDue(nowNs) || session.hasDue(waiting, nowNs);
        final boolean isOpen = !hasDue || members.connect(target);
        final int sent = isOpen ? sendDue() : 0;
        isBlocked = hasDue && sent == 0;
        if (!isOpen && nowNs - progressNs > HEAD_START_NS) {
            members.onSilence(target);
            final int next = members.choose(0, target, 0);
            if (next != target && members.connect(next)) {
                switchTo(next);
            }
        }
        return sent;
    }

    /** Whether only a message or a timeout can bring work. A local channel polls counters. */
    boolean awaitsOnlyMessages() {
        return unanswered() == 0 && broadcasts.isEmpty() || channel instanceof NetworkChannel
                && !isBlocked && waiting.isEmpty() && broadcasts.isEmpty()
                && retryDelay.isOver(nowNs);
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
        sessionless.giveUp(Outcome.STOPPED);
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
