package io.quorate.typed;

import java.lang.reflect.Type;
import java.util.function.Supplier;

/**
 * The codec of {@link Codec#records}.
 * <pre>
 *   value ─► CborTreeBuilder ─► tree ─► Cbor ─► bytes ─► Cbor ─► tree ─► CborTreeReader ─► value
 * </pre>
 */
final class RecordCodec implements Codec {
    static final RecordCodec INSTANCE = new RecordCodec(Encoding.DIRECT);
    static final RecordCodec EXACT = new RecordCodec(Encoding.COMPLETE);

    /**
     * The builder for the value that this thread encodes. {@link Codec#encode} has no parameter for
     * it, and a program's own codec may pass the call on to this one, as to compress the bytes.
     */
    private static final ThreadLocal<CborTreeBuilder> BUILDER = new ThreadLocal<>();
    /** Likewise, whether this thread decodes a call that is not in the log. */
    private static final ThreadLocal<Boolean> IS_NEW = ThreadLocal.withInitial(() -> false);

    private final Encoding direct;                       // if a program calls it itself

    private RecordCodec(final Encoding direct) {
        this.direct = direct;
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

    /** Decodes a call that can still be refused, so that format 1 need not change it either. */
    static Object decodeNew(final Supplier<Object> decoder) {
        IS_NEW.set(true);
        try {
            return decoder.get();
        } finally {
            IS_NEW.set(false);
        }
    }

    @Override
    public byte[] encode(final Object value, final Type type) {
        final CborTreeBuilder builder = BUILDER.get();
        return (builder == null ? new CborTreeBuilder(direct, null) : builder).encode(value, type);
    }

    @Override
    public Object decode(final byte[] bytes, final Type type) {
        return new CborTreeReader(true, Cbor.isTagged(bytes), IS_NEW.get())
                .value(Cbor.read(bytes), StoredType.of(type));
    }

    @Override
    public Object decodeReply(final byte[] bytes, final Type type) {
        return new CborTreeReader(false, Cbor.isTagged(bytes), true)
                .value(Cbor.read(bytes), StoredType.of(type));
    }
}
