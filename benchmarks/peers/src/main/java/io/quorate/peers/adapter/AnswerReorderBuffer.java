package io.quorate.peers.adapter;

import java.util.PriorityQueue;
import java.util.function.LongConsumer;

/**
 * Puts answers into the order of their commands: calls of one connection are answered in any. Once
 * commands may have been lost, an answer that comes behind a later one is dropped instead.
 */
public final class AnswerReorderBuffer {
    private final PriorityQueue<Long> early = new PriorityQueue<>();
    private boolean isLossy;
    private long next;

    /** Begins with command 0. */
    public AnswerReorderBuffer() {
    }

    /** Records that a command is sent; number 0 starts the numbering again. */
    public void onSend(final long number) {
        if (number == 0) {
            next = 0;
        }
    }

    /** Stops waiting for missing answers, as their commands may have been lost. */
    public void onLoss() {
        isLossy = true;
    }

    /**
     * Passes answers to the handler in command order. An answer that arrives early is held until
     * the earlier ones have arrived.
     */
    public void onAnswer(final long number, final LongConsumer handler) {
        if (number >= next) {
            early.add(number);
        }
        while (!early.isEmpty() && (isLossy || early.peek() == next)) {
            next = early.poll();
            handler.accept(next);
            next++;
        }
    }
}
