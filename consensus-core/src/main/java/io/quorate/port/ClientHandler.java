package io.quorate.port;

import org.agrona.DirectBuffer;

/** Receives messages from a member's clients. */
@FunctionalInterface
public interface ClientHandler {
    /**
     * Called for each frame from a client. The frame has not been validated.
     *
     * @param client the transport's number for the client, 1 or more; replies are addressed to it
     */
    void onFrame(long client, DirectBuffer buffer, int offset, int length);
}
