package io.quorate.internal.typed;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/** The errors that a typed state machine gives in place of a reply. The simulator reads them. */
public final class TypedErrors {
    public static final byte FIRST_BYTE = (byte) 0xC3;
    public static final String NOT_TYPED = "these bytes are no typed call, and were not executed;"
            + " send calls by a TypedClient";

    /** Marks the error about a result. The format has no field for the kind of an error. */
    public static final String NOT_ENCODABLE = " cannot be encoded";

    private TypedErrors() {
    }

    /** Returns the message of a response that is an error; null for any other bytes. */
    public static String errorIn(final DirectBuffer response, final int length) {
        final int head = 1 + Integer.BYTES;
        return length > head && response.getByte(0) == FIRST_BYTE
                && response.getInt(1, ByteOrder.BIG_ENDIAN) == length - head
                        ? response.getStringWithoutLengthUtf8(head, length - head) : null;
    }
}
