package io.quorate.client;

import io.quorate.node.Outcome;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The commands, or the reads, that wait until earlier ones are answered. Urgent ones go first.
 *
 * <p>A call that would be answered too late is refused as overloaded, and is never sent. Otherwise
 * a busy cluster would spend all its time on calls that are about to expire. The {@link CallPace}
 * decides that when a call arrives, and again when its turn has come. A burst arrives before the
 * pace is known, so only the calls at its end can be refused.
 */
final class WaitingCalls {
    /** A new call must leave this part of its timeout to spare, in case the cluster slows down. */
    private static final int SPARE_ON_ARRIVAL = 5;
    private static final int SPARE_ON_ITS_TURN = 20;
    /** A call is not sent while those in front of it take so many times its time to spare. */
    private static final int UNDER_WAY_PER_SPARE = 3;

    final CallPace pace;

    private final Deque<Call> urgent = new ArrayDeque<>();
    private final Deque<Call> ordinary = new ArrayDeque<>();
    private final long callNs;
    private boolean isServed;                // the cluster has lately worked on such calls
    private long servedNs;

    WaitingCalls(final long callNs) {
        this.callNs = callNs;
        pace = new CallPace(callNs);
    }

    /** Adds or refuses a new call, while {@code underWay} others are sent and unanswered. */
    void add(final Call call, final int underWay, final long nowNs) {
        if (isServed && !call.isUrgent()
                && pace.ofNs(1) > 0 && pace.ofNs(size() + underWay)
                        > call.deadlineNs - nowNs - callNs / SPARE_ON_ARRIVAL) {
            pace.onPressure(nowNs);
            refuse(call);
        } else {
            queueOf(call).add(call);
        }
    }

    /** Puts back a call that was not executed. */
    void addFirst(final Call call) {
        queueOf(call).addFirst(call);
    }

    /** Lets a read that was already sent go first. Such reads come back in any order. */
    void addAgain(final Call call) {
        urgent.add(call);
    }

    private Deque<Call> queueOf(final Call call) {
        return call.isUrgent() ? urgent : ordinary;
    }

    /** Whether the next call may be sent behind so many others. */
    boolean hasDue(final int underWay, final long nowNs) {
        return !urgent.isEmpty() || !ordinary.isEmpty() && !isLate(underWay, nowNs)
                && pace.ofNs(underWay) <= UNDER_WAY_PER_SPARE * Math.clamp(spareNs(underWay, nowNs),
                        0, callNs);
    }

    private boolean isLate(final int underWay, final long nowNs) {
        return pace.ofNs(1) > 0 && spareNs(underWay, nowNs) < callNs / SPARE_ON_ITS_TURN
                || isTooLateToSend(ordinary.element(), nowNs);
    }

    /** Whether a call would expire before its answer. That never holds for a new one. */
    boolean isTooLateToSend(final Call call, final long nowNs) {
        return pace.answerNs() > 0 && call.deadlineNs - nowNs
                < Math.min(callNs / 2, pace.answerNs() + callNs / SPARE_ON_ITS_TURN);
    }

    /** Fails a call that has expired after it had left this queue. */
    void expire(final Call call) {
        if (isServed && pace.isPressed()) {
            call.giveUpAsOverloaded();
        } else {
            call.giveUp(Outcome.NOT_LEADER);
        }
    }

    private long spareNs(final int underWay, final long nowNs) {
        return ordinary.element().deadlineNs - nowNs - pace.ofNs(underWay + 1);
    }

    /** Returns the next call, which must exist. */
    Call peek() {
        return urgent.isEmpty() ? ordinary.element() : urgent.element();
    }

    /** Removes the next call, which must exist. */
    Call remove() {
        return urgent.isEmpty() ? ordinary.remove() : urgent.remove();
    }

    boolean isEmpty() {
        return urgent.isEmpty() && ordinary.isEmpty();
    }

    int size() {
        return urgent.size() + ordinary.size();
    }

    /** Records that the cluster has answered a call of this kind. */
    void onAnswer(final Call call, final long nowNs) {
        pace.onAnswer(nowNs - call.sentNs);
        onBusy(nowNs);
    }

    /** Records that the cluster is at work, so that a call which waits does not lack a leader. */
    void onBusy(final long nowNs) {
        isServed = true;
        servedNs = nowNs;
    }

    /** Fails the calls that cannot be answered in time. Call it in each cycle. */
    void expire(final int underWay, final long nowNs) {
        isServed &= nowNs - servedNs < callNs / 2;
        if (!isEmpty() && underWay > 0) {
            pace.onPressure(nowNs);
        }
        pace.onTime(nowNs);
        for (int left = urgent.size(); left > 0; left--) {
            final Call call = urgent.remove();
            if (isOver(call, nowNs)) {
                expire(call);
                call.release();
            } else {
                urgent.add(call);
            }
        }
        while (!ordinary.isEmpty()
                && (isOver(ordinary.element(), nowNs) || isLate(underWay, nowNs))) {
            if (isServed) {
                refuse(ordinary.remove());
            } else {
                giveUp(ordinary.remove(), Outcome.NOT_LEADER);
            }
        }
    }

    private static boolean isOver(final Call call, final long nowNs) {
        return call.isDone || nowNs - call.deadlineNs >= 0;
    }

    /** Fails all calls. */
    void giveUp(final Outcome outcome) {
        while (!isEmpty()) {
            giveUp(remove(), outcome);
        }
    }

    private static void refuse(final Call call) {
        call.giveUpAsOverloaded();
        call.release();
    }

    private static void giveUp(final Call call, final Outcome outcome) {
        call.giveUp(outcome);
        call.release();
    }
}
