package io.quorate.typed;

import java.util.HashSet;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * A command or query as it is sent. It is encoded at once, because the caller may change its
 * collections and arrays afterwards.
 */
final class EncodedCall {
    final Class<?> type;
    final Set<CborTreeBuilder.Feature> features = new HashSet<>();
    final RequestFormat request;
    /** What is submitted: the request, perhaps in a wrapper. */
    final byte[] sent;

    EncodedCall(final Object call, final Codec codec, final UnaryOperator<byte[]> wrap) {
        type = StoredNames.classOf(call);
        request = RequestFormat.of(call, codec, features);
        sent = wrap.apply(request.bytes());
    }

    /** Throws if this program could not decode the call, as after a change to a list within it. */
    void requireReadable(final RecordCodec codec) {
        try {
            codec.decode(request.payload().array(), type);
        } catch (final CodecException e) {
            throw new CodecException(type.getName() + " cannot be decoded, and was not sent", e);
        }
    }
}
