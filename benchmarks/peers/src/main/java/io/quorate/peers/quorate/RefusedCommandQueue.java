package io.quorate.peers.quorate;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

/**
 * Commands that the leader refused for lack of room, to be offered again before any other. Answers
 * to later commands wait for theirs, so that all are reported in order.
 */
final class RefusedCommandQueue {
    private final Deque<Long> toOffer = new ArrayDeque<>();
    private final TreeSet<Long> unanswered = new TreeSet<>();
    private final TreeSet<Long> held = new TreeSet<>();

    /** Queues a command that the leader refused for lack of room. */
    void refused(final long number) {
        toOffer.add(number);
        unanswered.add(number);
    }

    /**
     * Reports committed commands to the listener in order. A command is held while an earlier,
     * refused command is unanswered.
     */
    void committed(final long number, final LongConsumer listener) {
        if (unanswered.isEmpty()) {
            listener.accept(number);
            return;
        }
        unanswered.remove(number);
        held.add(number);
        while (!held.isEmpty() && (unanswered.isEmpty() || held.first() < unanswered.first())) {
            listener.accept(held.pollFirst());
        }
    }

    /** Offers the refused commands again, oldest first, until {@code submit} rejects one. */
    void offer(final LongPredicate submit) {
        while (!toOffer.isEmpty() && submit.test(toOffer.peek())) {
            toOffer.remove();
        }
    }

    /** Returns whether all refused commands have been offered again. */
    boolean areOffered() {
        return toOffer.isEmpty();
    }

    /** Drops all refused commands. */
    void forget() {
        toOffer.clear();
        unanswered.clear();
        held.clear();
    }
}
