package io.quorate.typed;

import java.lang.reflect.Type;

/**
 * The codec of {@link Codec#records}.
 * <pre>
 *   value ─► CborTreeBuilder ─► tree ─► Cbor ─► bytes ─► Cbor ─► tree ─► CborTreeReader ─► value
 * </pre>
 */
final class RecordCodec implements Codec {
    static final RecordCodec INSTANCE = new RecordCodec();

    /**
     * The builder for the value that this thread encodes. {@link Codec#encode} has no parameter for
     * it, and a program's own codec may pass the call on to this one, as to compress the bytes.
     */
    private static final ThreadLocal<CborTreeBuilder> BUILDER = new ThreadLocal<>();

    private RecordCodec() {
    }

    /** Encodes a value with any codec. As far as that uses this one, it gets {@code encoding}. */
    static byte[] encode(final Codec codec, final Encoding encoding, final Object value,
            final Type type) throws Exception {
        return encode(codec, new CborTreeBuilder(encoding, null), value, type);
    }

    static byte[] encode(final Codec codec, final CborTreeBuilder builder, final Object value,
            final Type type) throws Exception {
        final CborTreeBuilder outer = BUILDER.get();
        BUILDER.set(builder);
        try {
            return codec.encode(value, type);
        } finally {
            BUILDER.set(outer);
        }
    }

    @Override
    public byte[] encode(final Object value, final Type type) {
        final CborTreeBuilder builder = BUILDER.get();
        return (builder == null ? new CborTreeBuilder(Encoding.DIRECT, null) : builder)
                .encode(value, type);
    }

    @Override
    public Object decode(final byte[] bytes, final Type type) {
        return new CborTreeReader(true, Cbor.isTagged(bytes))
                .value(Cbor.read(bytes), StoredType.of(type));
    }

    @Override
    public Object decodeReply(final byte[] bytes, final Type type) {
        return new CborTreeReader(false, Cbor.isTagged(bytes))
                .value(Cbor.read(bytes), StoredType.of(type));
    }
}
