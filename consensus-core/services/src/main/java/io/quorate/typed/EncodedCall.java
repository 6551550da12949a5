package io.quorate.typed;

import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * A command or query in each format that its cluster may need. It is encoded at once, because the
 * caller may change its collections and arrays afterwards.
 */
final class EncodedCall {
    /**
     * The call in one format.
     *
     * @param sent what is submitted: the request, perhaps in a wrapper
     */
    record Form(RequestFormat request, ByteBuffer sent) {
    }

    final Class<?> type;
    final Set<CborTreeBuilder.Feature> features = new HashSet<>();
    final Form complete;
    private Form old;
    private CodecException withoutOld;

    /** Encodes a call, also in format 1 unless the cluster is known to be upgraded. */
    EncodedCall(final Object call, final Codec codec, final UnaryOperator<byte[]> wrap,
            final boolean isUpgraded) {
        type = StoredNames.classOf(call);
        complete = form(RequestFormat.of(call, codec, Encoding.COMPLETE, features), wrap);
        if (!isUpgraded) {
            try {
                old = form(RequestFormat.of(call, codec, Encoding.OLD_CALL, null), wrap);
            } catch (final CodecException e) {
                withoutOld = e;
            }
        }
    }

    private static Form form(final RequestFormat request, final UnaryOperator<byte[]> wrap) {
        return new Form(request, ByteBuffer.wrap(wrap.apply(request.bytes())));
    }

    /** Throws if this program could not decode the call, as after a change to a list within it. */
    void requireReadable(final RecordCodec codec) {
        try {
            codec.decode(complete.request().payload().array(), type);
        } catch (final CodecException e) {
            throw new CodecException(type.getName() + " cannot be decoded, and was not sent", e);
        }
    }

    boolean hasOld() {
        return old != null;
    }

    /** Returns the call in format 1, or throws a {@link CodecException} if that would change it. */
    Form old() {
        if (old == null) {
            throw withoutOld;
        }
        return old;
    }
}
