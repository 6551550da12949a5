package io.quorate.peers.aeron;

import java.util.function.LongConsumer;
import org.agrona.collections.IntHashSet;

/**
 * Drops the answers that a paused leader sends when it wakes up, after its successor has answered
 * later commands. Aeron Cluster orders answers only within one leader's stream.
 */
final class LateAnswerFilter {
    private final IntHashSet formerStreams = new IntHashSet();
    private int stream;
    private long newest = -1;

    /** Passes an answer on, unless it comes late from a former leader. */
    void pass(final int fromStream, final long number, final LongConsumer listener) {
        if (fromStream != stream) {
            if (number <= newest && formerStreams.contains(fromStream)) {
                return;
            }
            formerStreams.add(stream);
            stream = fromStream;
        }
        newest = number;
        listener.accept(number);
    }
}
