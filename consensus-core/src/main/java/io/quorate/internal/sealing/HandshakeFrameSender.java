package io.quorate.internal.sealing;

import org.agrona.DirectBuffer;

/** Sends the frames of a handshake. */
@FunctionalInterface
public interface HandshakeFrameSender {
    /** Sends the first {@code length} bytes; returns false if they must be offered again. */
    boolean offer(DirectBuffer frame, int length);
}
