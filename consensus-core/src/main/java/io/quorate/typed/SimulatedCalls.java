package io.quorate.typed;

import io.quorate.Internal;
import org.agrona.DirectBuffer;

/** Gives the simulator the bytes of typed calls, whose format is not public. */
@Internal
public final class SimulatedCalls {
    /** The error with which a typed state machine answers other bytes. */
    public static final String NOT_TYPED = ResponseFormat.NOT_TYPED;
    /** What the error contains if a handler's result cannot be encoded. */
    public static final String NOT_ENCODABLE = ResponseFormat.NOT_ENCODABLE;

    private SimulatedCalls() {
    }

    /** Encodes a command as a client does. */
    public static byte[] encode(final Command<?> command, final Codec codec) {
        return RequestFormat.of(command, codec, null).bytes();
    }

    /** Returns the error that a typed state machine gave in place of a reply; null if none. */
    public static String errorIn(final DirectBuffer reply, final int length) {
        return ResponseFormat.errorIn(reply, length);
    }
}
