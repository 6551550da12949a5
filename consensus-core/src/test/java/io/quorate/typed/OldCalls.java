package io.quorate.typed;

import java.nio.ByteBuffer;

/** Encodes calls in format 1, as clients of the last release do before an upgrade. */
final class OldCalls {
    private OldCalls() {
    }

    static RequestFormat of(final Object call, final Codec codec) {
        try {
            return new RequestFormat(false, false, RequestFormat.nameOf(call.getClass()), ByteBuffer
                    .wrap(RecordCodec.encode(codec, Encoding.OLD_REPLY, call, call.getClass())));
        } catch (final Exception e) {
            throw new AssertionError(e);
        }
    }
}
