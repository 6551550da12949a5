package io.quorate.client;

import io.quorate.internal.calls.CallKind;
import io.quorate.node.Outcome;
import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Calls that need no session. Reads and status requests are resent after a refusal or a loss, as
 * executing them twice does no harm. An operator's requests to change something are never resent.
 *
 * <p>The application's reads that are under way are limited, also by the length of recent replies.
 * Otherwise the keep-alive of a lock could wait behind gigabytes, and older members drop what they
 * cannot send.
 *
 * <p>A read is not resent while a member says that it is running it, wherever the client goes
 * meanwhile. And the late answer to an earlier attempt is as good as any.
 */
final class SessionlessCalls {
    private static final long MARK = 1L << 62;
    private static final int READS_MAX = 1024;
    /** What the smallest member holds for one client. */
    private static final long REPLY_BYTES_MAX = 4 << 20;
    private static final int FIRST_REPLY_BYTES = 16 << 10;
    private static final int DECAY = 16;
    private static final DirectBuffer STILL_RUNS = new UnsafeBuffer(("the query was still running"
            + " when callTimeout had passed; raise that, or make the query quicker")
            .getBytes(StandardCharsets.UTF_8));

    /** The application's own reads. */
    final WaitingCalls dueReads;

    private final ClientRequest request;
    private final Channel channel;
    private final boolean retriesOverload;
    private final int readsMax;
    private final long responseNs;
    private final Deque<Call> due = new ArrayDeque<>();          // all other calls
    private final Long2ObjectHashMap<Call> unanswered = new Long2ObjectHashMap<>();
    private final Long2ObjectHashMap<Call> earlier = new Long2ObjectHashMap<>();  // of reads
    private final Map<Call, Long> runningUntilNs = new LinkedHashMap<>();
    private boolean isReadsTurn;
    private long number = MARK;
    private long oldest = MARK + 1;      // no repeatable call with a lower number is unanswered
    private int reads;                   // the application's own, among the unanswered
    private long replyBytes = FIRST_REPLY_BYTES; // the longest recent answer to those

    SessionlessCalls(final ClientRequest request, final Channel channel,
            final ClientSettings settings) {
        retriesOverload = settings.retriesOverload();
        readsMax = Math.max(READS_MAX, settings.window());
        responseNs = settings.responseNs();
        dueReads = new WaitingCalls(settings.callNs());
        this.request = request;
        this.channel = channel;
    }

    static boolean ownsCorrelation(final long correlation) {
        return (correlation & MARK) != 0;
    }

    /** Queues a call; {@link #sendDue} sends it. */
    void add(final Call call, final long nowNs) {
        if (call.kind == CallKind.READ) {
            dueReads.add(call, reads, nowNs);
        } else {
            due.add(call);
        }
    }

    /** Returns the call that waits for that reply; null if none does any more. */
    Call awaiting(final long correlation) {
        return unanswered.get(correlation);
    }

    /** Calls without an answer, sent or not. */
    int size() {
        return due.size() + dueReads.size() + unanswered.size() + runningUntilNs.size();
    }

    /** Whether a call waits to be sent, and may be. */
    boolean hasDue(final long nowNs) {
        return !due.isEmpty() || isReadDue(nowNs);
    }

    private boolean isReadDue(final long nowNs) {
        return reads < readsMax && reads * replyBytes < REPLY_BYTES_MAX
                && dueReads.hasDue(reads, nowNs);
    }

    /** Whether all unanswered calls are reads, which any member can answer. */
    boolean areAllQueries() {
        return size() == 0 || Stream.concat(due.stream(), unanswered.values().stream())
                .allMatch(call -> call.kind.code == ClientRequest.READ);
    }

    /**
     * Sends queued calls to {@code target} until one is not accepted; returns how many were sent.
     * The two queues take turns, so that a backlog in one does not hold up the other.
     */
    int sendDue(final int target, final long nowNs) {
        int sent = 0;
        for (; hasDue(nowNs); sent++) {
            final boolean isRead = due.isEmpty() || isReadsTurn && isReadDue(nowNs);
            final Call call = isRead ? dueReads.peek() : due.element();
            request.kind(call.kind.code, call.level).correlation(number + 1).session(0).seq(0, 0)
                    .body(call.body, 0, call.length);
            if (!channel.send(target, request, call.body, 0, call.length)) {
                break;
            }
            call.sent(nowNs);
            unanswered.put(++number, isRead ? dueReads.remove() : due.remove());
            reads += call.kind == CallKind.READ ? 1 : 0;
            isReadsTurn = !isReadsTurn;
        }
        return sent;
    }

    /** Completes the call that awaits the reply. Returns false if it will be resent instead. */
    boolean onReply(final Outcome outcome, final ClientReply reply, final long nowNs) {
        final Call call = unanswered.remove(reply.correlation());
        reads -= call.kind == CallKind.READ ? 1 : 0;
        if (call.kind == CallKind.READ && outcome == Outcome.ANSWERED) {     // refusals are short
            replyBytes = Math.max(reply.bodyLength(), replyBytes - replyBytes / DECAY);
            dueReads.onAnswer(call, nowNs);
        }
        if (call.isDone) {
            return true;
        }
        if (outcome == Outcome.BACK_PRESSURED && reply.bodyLength() > 0
                && call.deadlineNs - call.sentNs < responseNs) {
            call.done(Outcome.REFUSED, reply);   // another attempt could only hide that reason
            return true;
        }
        final boolean isFailed = outcome == Outcome.OVERLOADED && !retriesOverload;
        if (isFailed || !isRetried(call, outcome)) {
            call.done(outcome == Outcome.STOPPED ? Outcome.INDETERMINATE : outcome, reply);
            return true;
        }
        call.onNoResult(outcome);
        if (outcome == Outcome.OVERLOADED) {
            call.overloaded(reply);
        }
        requeue(call);
        return false;
    }

    /** Leaves the read with that id, if there is one, to the member that is running it. */
    void onRunning(final long correlation, final long untilNs) {
        final Call sent = unanswered.get(correlation);
        if (sent != null && sent.kind.code == ClientRequest.READ) {
            earlier.put(correlation, unanswered.remove(correlation));
            reads -= sent.kind == CallKind.READ ? 1 : 0;
            runningUntilNs.put(sent, untilNs);
        } else {
            runningUntilNs.replace(earlier.get(correlation), untilNs);
        }
    }

    /** Handles the reply to an earlier attempt. */
    void onLateReply(final Outcome outcome, final ClientReply reply) {
        final Call call = earlier.remove(reply.correlation());
        if (call != null && !call.isDone && !isRetried(call, outcome)) {
            runningUntilNs.remove(call);
            call.done(outcome, reply);           // the next expire() takes it out of the queues
        }
    }

    /**
     * Whether to resend the call after that outcome. A change that may have taken effect is never
     * resent.
     */
    private static boolean isRetried(final Call call, final Outcome outcome) {
        return switch (outcome) {
            case NOT_LEADER, BACK_PRESSURED, OVERLOADED -> true;
            case INDETERMINATE, STOPPED -> call.kind.isRepeatable;
            default -> false;
        };
    }

    private void requeue(final Call call) {
        if (call.kind.isRepeatable) {
            call.forgetAttempts();
        }
        if (call.kind == CallKind.READ) {
            dueReads.addAgain(call);
        } else {
            due.add(call);
        }
    }

    /**
     * Queues the sent calls again for a new target member. Calls that change something end with an
     * unknown outcome instead.
     */
    void resendAll() {
        resendRepeatable();
        if (!unanswered.isEmpty()) {
            final List<Call> changes = List.copyOf(unanswered.values());
            unanswered.clear();
            changes.forEach(call -> call.done(Outcome.INDETERMINATE));
        }
    }

    /** Queues again the sent calls that are safe to execute twice. */
    void resendRepeatable() {
        reads = 0;
        if (unanswered.isEmpty()) {
            return;                      // most often, and a failover waits for what follows
        }
        unanswered.forEachLong((correlation, call) -> {
            if (call.kind.code == ClientRequest.READ) {
                earlier.put(correlation, call);
            }
        });
        unanswered.values().stream().filter(call -> call.kind.isRepeatable).toList()
                .forEach(this::requeue);
        unanswered.values().removeIf(call -> call.kind.isRepeatable);
    }

    /** Returns the unanswered repeatable call that was sent first; null if there is none. */
    Call oldestRepeatable() {
        for (; oldest <= number; oldest++) {
            final Call call = unanswered.get(oldest);
            if (call != null && call.kind.isRepeatable) {
                return call;
            }
        }
        return null;
    }

    /** Fails the calls whose deadline has passed; returns how many. */
    int expire(final long nowNs) {
        final int before = size();
        if (!earlier.isEmpty() || !runningUntilNs.isEmpty()) {
            expireAttempts(nowNs);
        }
        dueReads.expire(reads, nowNs);
        if (before == 0) {
            return 0;
        }
        unanswered.values().removeIf(call -> {
            final boolean isOver = hasExpired(call, nowNs);
            reads -= isOver && call.kind == CallKind.READ ? 1 : 0;
            return isOver;
        });
        due.removeIf(call -> hasExpired(call, nowNs));
        return before - size();
    }

    private void expireAttempts(final long nowNs) {
        earlier.values().removeIf(call -> call.isDone);
        runningUntilNs.entrySet().removeIf(running -> {
            final boolean isSilent = nowNs - running.getValue() >= 0;
            if (isSilent) {
                requeue(running.getKey());
            } else if (nowNs - running.getKey().deadlineNs >= 0) {
                running.getKey().done(Outcome.REFUSED, new ClientReply().fill(
                        Outcome.REFUSED.code(), 0, 0, 0, STILL_RUNS, 0, STILL_RUNS.capacity()));
            }
            return isSilent || running.getKey().isDone;
        });
    }

    private boolean hasExpired(final Call call, final long nowNs) {
        final boolean isOver = call.isDone || nowNs - call.deadlineNs >= 0;
        if (isOver && !call.isDone && call.kind == CallKind.READ) {
            call.forgetAttempts();
            dueReads.expire(call);
        } else if (isOver && !call.isDone) {
            call.giveUp(Outcome.NOT_LEADER);
        }
        return isOver;
    }

    /** Fails all calls. */
    void giveUp(final Outcome ifNotExecuted) {
        reads = 0;
        final List<Call> all = new ArrayList<>(due);
        all.addAll(unanswered.values());
        all.addAll(runningUntilNs.keySet());
        all.removeIf(call -> call.isDone);
        runningUntilNs.clear();
        earlier.clear();
        due.clear();
        dueReads.giveUp(ifNotExecuted);
        unanswered.clear();
        all.forEach(call -> call.giveUp(ifNotExecuted));
    }
}
