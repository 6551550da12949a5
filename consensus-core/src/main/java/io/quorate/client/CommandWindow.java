package io.quorate.client;

import io.quorate.internal.frames.BatchLimit;
import io.quorate.node.Outcome;
import java.util.function.ObjLongConsumer;
import org.agrona.BitUtil;

/**
 * The unanswered commands of a session, by sequence number.
 * <pre>
 *   answered │ sent, unanswered │ to be sent (again) │
 *          first               due                  next
 * </pre>
 * The cluster executes them in order. So when one is refused, those sent after it are refused too,
 * and all of them are resent at once, without waiting for the other refusals. Each time the window
 * goes back a new round begins. A refusal counts only if it is of the round in which its command
 * was sent last.
 *
 * <p>After a refusal for overload, only as many are sent as the leader had accepted, and slowly
 * more. Resending all would leave many in doubt that were never executed.
 */
final class CommandWindow {
    private static final int ANSWERS_PER_STEP = 8;

    final BatchLimit batchLimit = new BatchLimit();
    private final Call[] calls;          // by number, modulo a power of two
    private long first = 1;
    private long next = 1;
    private long due = 1;
    private long round = 1;
    private int allowed = Integer.MAX_VALUE;     // commands under way, since an overload
    private int executed;                        // since that has last risen

    /** A window of that many commands. */
    CommandWindow(final int capacity) {
        calls = new Call[BitUtil.findNextPositivePowerOfTwo(capacity)];
    }

    private int at(final long seq) {
        return (int) seq & calls.length - 1;
    }

    /** Empties the window for a new session, whose sequence numbers start at 1. */
    void begin() {
        first = 1;
        due = 1;
        next = 1;
    }

    /** Returns the current send round, with which requests are tagged. */
    long round() {
        return round;
    }

    /** Starts a new send round, so that refusals of earlier requests are ignored. */
    long beginRound() {
        return ++round;
    }

    /** The lowest unanswered sequence number. */
    long first() {
        return first;
    }

    int size() {
        return (int) (next - first);
    }

    boolean contains(final long seq) {
        return seq >= first && seq < next;
    }

    Call call(final long seq) {
        return calls[at(seq)];
    }

    /** Adds a command to send. */
    void add(final Call call) {
        calls[at(next)] = call;
        next++;
    }

    /** The lowest sequence number to send; 0 if there is none. */
    long nextDue() {
        while (due < next && call(due).isDone) {
            due++;
        }
        return isDue(due) ? due : 0;
    }

    /**
     * Returns whether command {@code seq} is due to be sent, and so can join the current message.
     */
    boolean isDue(final long seq) {
        return seq >= due && seq < next && seq - first < allowed && !call(seq).isDone;
    }

    /** Whether a further command could be sent at once, as far as overload is concerned. */
    boolean allowsMore() {
        return size() < allowed;
    }

    /** Records that the leader had no room for command {@code seq}. */
    void onOverload(final long seq) {
        allowed = Math.clamp(seq - first, 1, allowed);
    }

    /** Records that a command was executed. */
    void onExecuted() {
        if (allowed < calls.length && ++executed >= Math.min(allowed, ANSWERS_PER_STEP)) {
            executed = 0;
            allowed++;
        }
    }

    /** Records that the first command that was due was sent. */
    void sent(final long nowNs) {
        final Call call = call(due++);
        call.round = round;
        call.sent(nowNs);
    }

    /**
     * Marks the refused command {@code seq} and all later ones for resending. If
     * {@code isTooEarly}, the cluster lacks some earlier command, so the whole window is resent.
     */
    void refused(final long seq, final boolean isTooEarly) {
        if (seq < due) {
            due = isTooEarly ? first : seq;
            beginRound();
        }
    }

    /** Marks all commands for resending, as their replies may be lost. */
    void resendAll() {
        due = first;
        beginRound();
    }

    /** Removes the answered commands at the front. */
    void removeAnswered() {
        while (first < next && call(first).isDone) {
            calls[at(first)].release();
            calls[at(first)] = null;
            first++;
        }
        due = Math.max(due, first);
    }

    /** Fails the commands whose deadline has passed, or would pass during another attempt. */
    void expire(final WaitingCalls waiting, final long nowNs) {
        for (long seq = first; seq < next; seq++) {
            if (nowNs - call(seq).deadlineNs >= 0 || call(seq).isNotExecuted()
                    && waiting.isTooLateToSend(call(seq), nowNs)) {
                waiting.expire(call(seq));
            } else if (!call(seq).isUrgent()             // only those have overtaken older ones
                    && !waiting.isTooLateToSend(call(seq), nowNs)) {
                break;
            }
        }
        removeAnswered();
    }

    /**
     * Fails all commands: with {@code ifNotExecuted} if certainly not executed, otherwise as in
     * doubt.
     */
    void giveUp(final Outcome ifNotExecuted) {
        for (long seq = first; seq < next; seq++) {
            call(seq).giveUp(ifNotExecuted);
        }
    }

    /** Returns the first command if it waits for its reply; else null. */
    Call oldestSent() {
        return due > first ? call(first) : null;
    }

    /**
     * Returns the first sequence number that the ended session has certainly not executed. No later
     * command was executed either.
     *
     * <p>A session executes its commands in order. It skips a number only if the client has
     * reported it as answered, which it does only after the number has left this window. So if one
     * command in the window was certainly not executed, neither was any after it, however often
     * they were sent.
     *
     * @param isFinal whether to stop waiting for replies
     * @return 0 if a reply that may still come could lower the number
     */
    long firstNotExecuted(final boolean isFinal) {
        for (long seq = first; seq < next; seq++) {
            final Call call = call(seq);
            if (!call.isDone && call.isNotExecuted()) {
                return seq;
            }
            if (!call.isDone && call.awaitsAnswer() && !isFinal) {
                return 0;
            }
        }
        return next;
    }

    /**
     * Removes all commands, and passes each with its sequence number to {@code onCall}, newest
     * first.
     */
    void clear(final ObjLongConsumer<Call> onCall) {
        for (long seq = next - 1; seq >= first; seq--) {
            final Call call = call(seq);
            calls[at(seq)] = null;
            onCall.accept(call, seq);
        }
        begin();
    }
}
