package io.quorate.client;

import io.quorate.node.Outcome;
import java.util.ArrayDeque;
import java.util.Deque;

/** The commands that wait for a place in the {@link CommandWindow}. Urgent ones go first. */
final class WaitingCommands {
    private final Deque<Call> urgent = new ArrayDeque<>();
    private final Deque<Call> ordinary = new ArrayDeque<>();

    void add(final Call call) {
        queueOf(call).add(call);
    }

    /** Puts back a command that an ended session has not executed. */
    void addFirst(final Call call) {
        queueOf(call).addFirst(call);
    }

    private Deque<Call> queueOf(final Call call) {
        return call.isUrgent() ? urgent : ordinary;
    }

    /** Removes the next command, which must exist. */
    Call remove() {
        return urgent.isEmpty() ? ordinary.remove() : urgent.remove();
    }

    boolean isEmpty() {
        return urgent.isEmpty() && ordinary.isEmpty();
    }

    int size() {
        return urgent.size() + ordinary.size();
    }

    /** Fails the commands whose deadline has passed. */
    void expire(final long nowNs) {
        expire(urgent, nowNs);
        expire(ordinary, nowNs);
    }

    private static void expire(final Deque<Call> queue, final long nowNs) {
        while (!queue.isEmpty() && nowNs - queue.peek().deadlineNs >= 0) {
            giveUp(queue.remove(), Outcome.NOT_LEADER);
        }
    }

    /** Fails all commands. */
    void giveUp(final Outcome outcome) {
        while (!isEmpty()) {
            giveUp(remove(), outcome);
        }
    }

    private static void giveUp(final Call call, final Outcome outcome) {
        call.giveUp(outcome);
        call.release();
    }
}
