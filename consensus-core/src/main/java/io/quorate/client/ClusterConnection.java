package io.quorate.client;

import io.quorate.node.Outcome;
import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import java.util.ArrayDeque;
import java.util.Deque;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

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
    private static final DirectBuffer NOTHING = new UnsafeBuffer(new byte[0]);

    private final Channel channel;
    private final ClientSettings settings;
    private final MemberAnswerLog asked;
    private final ClientRequest request;
    private final SessionlessCalls sessionless;
    private final ClientEffort effort = new ClientEffort();
    private final Deque<Call> waiting = new ArrayDeque<>();
    private final CommandWindow window;
    private final CommandSender commands;
    private final RetryDelay retryDelay;
    private final Channel.ReplyHandler onReply = this::onReply;
    private final TargetMemberChooser members;
    private final ClientSession session = new ClientSession();
    private final ReplyTimeoutTracker replies;
    private long nowNs;
    private long targetRound = 1;        // the round in which the target was chosen

    ClusterConnection(final Channel channel, final ClientSettings settings,
            final MemberAnswerLog asked, final long nowNs) {
        this.channel = channel;
        this.asked = asked;
        this.settings = settings;
        this.nowNs = nowNs;
        retryDelay = new RetryDelay(settings.pauseNs(), nowNs);
        members = new TargetMemberChooser(channel, settings, nowNs);
        request = requestOf(settings);
        window = new CommandWindow(settings.window());
        commands = new CommandSender(requestOf(settings), channel, window, effort);
        sessionless = new SessionlessCalls(request, channel, settings.retriesOverload());
        replies = new ReplyTimeoutTracker(settings.responseNs(), session, window, sessionless,
                nowNs);
    }

    private static ClientRequest requestOf(final ClientSettings settings) {
        final ClientRequest request = ClientRequest.allocated();
        request.speaker(settings.clusterId(), 0, 0);
        return request;
    }

    /** Queues a call; a command waits for a place in the window. */
    void add(final Call call) {
        if (call.kind == ClientRequest.COMMAND) {
            waiting.add(call);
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
            expireCalls();
        }
        final int other = members.followMembers(now);
        if (other != 0) {
            switchTo(other);
        }
        checkTarget();
        if (session.hasEndedBefore(now, settings.responseNs())) {
            leaveSession(true);
        }
        if (retryDelay.isOver(now)) {
            work += sendDue();
        }
        channel.flush();
        return work;
    }

    // ---- replies --------------------------------------------------------------------------------

    private void onReply(final ClientReply reply) {
        final Outcome outcome = Outcome.ofCode(reply.outcome());
        if (outcome == null) {
            return;
        }
        asked.answered(nowNs);
        final long correlation = reply.correlation();
        final boolean isSessionless = SessionlessCalls.ownsCorrelation(correlation);
        replies.onReply(isSessionless, nowNs);
        if (isSessionless) {
            if (sessionless.awaits(correlation)) {
                members.onAnswer();
            }
            if (!sessionless.onReply(outcome, reply)) {
                retryAfter(outcome, reply);
            }
            return;
        }
        final long round = CommandSender.round(correlation, window.round());
        final boolean isOfTarget = round >= targetRound;
        if (isOfTarget) {
            members.onAnswer();
        }
        if (!CommandSender.isOfSession(correlation)) {
            onCommand(CommandSender.seq(correlation, window.first()), round, outcome, reply);
        } else if (isOfTarget) {
            onSession(outcome, reply);
        }
    }

    /** Switches to the leader that a member named after forwarding a command to it. */
    private void followLeader(final int leader) {
        if (members.isWorthFollowing(leader, nowNs) && sessionless.areAllQueries()) {
            switchTo(leader);
        }
    }

    private void onSession(final Outcome outcome, final ClientReply reply) {
        session.forgetRequest();
        if (outcome == Outcome.COMMITTED && !session.exists()) {
            session.open(reply, window.round(), window.capacity(), nowNs);
            window.begin();
            followLeader(reply.leaderId());
        } else if (outcome == Outcome.SESSION_EXPIRED) {
            onSessionEnded();
        } else if (outcome == Outcome.SESSIONS_FULL || outcome == Outcome.UNSUPPORTED) {
            refuseAll(outcome);
        } else if (outcome == Outcome.REFUSED) {         // its key may not write
            for (Call call = waiting.poll(); call != null; call = waiting.poll()) {
                call.fail(outcome, reply);
                call.release();
            }
        } else if (outcome != Outcome.COMMITTED) {
            retryAfter(outcome, reply);
        }
    }

    private void onCommand(final long seq, final long round, final Outcome outcome,
            final ClientReply reply) {
        if (!window.contains(seq) || round < session.round() || window.call(seq).isDone) {
            return;
        }
        final Call call = window.call(seq);
        final boolean isNewest = window.isNewest(seq, round);
        if (outcome == Outcome.COMMITTED || outcome == Outcome.ANSWER_TOO_LONG) {
            retryDelay.reset();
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
        asked.refused(target(), outcome);
        final int hint = reply.leaderId();
        if (outcome == Outcome.NOT_LEADER && members.isWorthTrying(hint, nowNs)) {
            switchTo(hint);
            return;
        }
        if (outcome == Outcome.NOT_LEADER || outcome == Outcome.STOPPED) {
            switchTo(members.afterRefusal(nowNs));
        }
        retryDelay.begin(nowNs, outcome);
    }

    private void switchTo(final int member) {
        members.switchTo(member);
        resendCommands();
        replies.restart(nowNs);
        sessionless.resendAll();
    }

    private void resendCommands() {
        window.resendAll();
        targetRound = window.round();
        session.forgetRequest();
    }

    /**
     * Resends unanswered calls to the same member, after this client has not run for a while.
     * Replies may have been lost meanwhile, so the member's silence does not count against it.
     */
    void resume(final long now) {
        nowNs = now;
        replies.restart(now);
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
     * Leaves a session that has ended, once replies have shown which commands were certainly not
     * executed. Those are sent in the next session; the others end as in doubt.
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
        session.forgetRequest();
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

    private static void giveUp(final Call call, final Outcome outcome) {
        call.giveUp(outcome);
        call.release();
    }

    private void refuseAll(final Outcome outcome) {
        while (!waiting.isEmpty()) {
            giveUp(waiting.remove(), outcome);
        }
    }

    // ---- time -----------------------------------------------------------------------------------

    private void expireCalls() {
        while (!waiting.isEmpty() && nowNs - waiting.peek().deadlineNs >= 0) {
            giveUp(waiting.remove(), Outcome.NOT_LEADER);
        }
        window.expire(nowNs);
    }

    /** Switches to another member if the target has failed, or resends what was lost. */
    private void checkTarget() {
        if (channel.isGone(target()) && unanswered() > 0 || replies.isSilent(nowNs)) {
            asked.silent(target());
            effort.rested();
            if (session.isEnded()) {
                leaveSession(true);              // the replies are lost with that member
            }
            switchTo(members.afterFailure(nowNs));
            if (members.haveAllFailed(nowNs)) {
                retryDelay.begin(nowNs, Outcome.NOT_LEADER);
            } else {
                retryDelay.end(nowNs);
            }
        } else if (replies.isAnyOverdue(nowNs)) {
            switchTo(target());
        }
    }

    /** Whether a retry is due within that time, which is too soon to wait in the kernel. */
    boolean resumesWithin(final long waitNs) {
        return unanswered() > 0 && !retryDelay.isOver(nowNs) && retryDelay.isOver(nowNs + waitNs);
    }

    // ---- requests -------------------------------------------------------------------------------

    private int sendDue() {
        int count = sessionless.sendDue(target(), nowNs);
        if (!session.isOpen()) {
            return count + (!session.mayBeOpened() || waiting.isEmpty() ? 0
                    : sendSessionRequest(ClientRequest.OPEN_SESSION));
        }
        while (!waiting.isEmpty() && window.size() < session.window()) {
            window.add(waiting.remove());
        }
        final int sent = commands.send(target(), session.id(), nowNs);
        count += sent;
        if (sent > 0) {
            session.onSent(nowNs);
        } else if (session.needsKeepAlive(nowNs)) {
            count += sendSessionRequest(ClientRequest.KEEP_ALIVE);
        }
        return count;
    }

    private int sendSessionRequest(final int kind) {
        request.kind(kind, 0).correlation(CommandSender.ofSession(window.round()))
                .session(session.id()).seq(0, window.first()).body(NOTHING, 0, 0);
        if (!channel.send(target(), request, NOTHING, 0, 0)) {
            return 0;
        }
        session.onRequested(nowNs);
        return 1;
    }

    /** Asks the cluster to end the session, if there is one, and fails all calls. */
    void close() {
        if (session.isOpen()) {
            sendSessionRequest(ClientRequest.CLOSE_SESSION);
        }
        window.giveUp(Outcome.STOPPED);
        refuseAll(Outcome.STOPPED);
        sessionless.close();
        channel.close();
    }

    ClientEffort effort() {
        return effort;
    }

    /** The member to which requests go: the leader, as far as this client knows. */
    int target() {
        return members.target();
    }
}
