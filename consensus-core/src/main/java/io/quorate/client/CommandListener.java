package io.quorate.client;

import io.quorate.node.Outcome;
import org.agrona.DirectBuffer;

/** Receives the answers to commands that were {@linkplain QuorateClient#offer offered}. */
@FunctionalInterface
public interface CommandListener {
    /**
     * Handles the one answer to a command; {@link QuorateClient#doWork} calls it. The listener may
     * offer commands from here.
     *
     * @param correlationId the id with which the command was offered
     * @param outcome       {@link Outcome#COMMITTED}, or why the command is not known to be
     *     committed
     * @param index         where the command lies in the log, if it is committed; else 0
     * @param reply         what the state machine replied, {@code length} bytes from {@code offset}
     *                      on; valid only during the call
     */
    void onAnswer(long correlationId, Outcome outcome, long index, DirectBuffer reply, int offset,
            int length);
}
