package io.quorate.peers.quorate;

import io.quorate.benchmarks.load.ClientTarget;
import io.quorate.node.Outcome;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;

/** Counts the unanswered commands of a client with a session, and reports those committed. */
final class PendingCommandCounter {
    private final int window;
    private LongConsumer onCommitted = number -> {};
    private int count;

    /** Allows so many commands at once, or as many as a session does. */
    PendingCommandCounter(final int window) {
        this.window = Math.min(window, ClientTarget.WINDOW_MAX);
    }

    int window() {
        return window;
    }

    boolean isFull() {
        return count == window;
    }

    /** Counts a command if the client accepted it; returns {@code isTaken}. */
    boolean offered(final boolean isTaken) {
        count += isTaken ? 1 : 0;
        return isTaken;
    }

    /** Sets the listener that receives the number of each committed command. */
    void reportTo(final LongConsumer listener) {
        onCommitted = listener;
    }

    /** Receives the client's answers. */
    void onAnswer(final long number, final Outcome outcome, final long index,
            final DirectBuffer reply, final int offset, final int length) {
        count--;
        if (outcome == Outcome.COMMITTED) {
            onCommitted.accept(number);
        } else if (outcome != Outcome.INDETERMINATE) {
            throw new IllegalStateException("command " + number + " was answered " + outcome);
        }
    }
}
