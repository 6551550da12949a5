package io.quorate.typed;

import java.lang.reflect.Type;
import java.util.function.Consumer;

/**
 * The codec of {@link Codec#records}.
 * <pre>
 *   value ─► CborTreeBuilder ─► tree ─► Cbor ─► bytes ─► Cbor ─► tree ─► CborTreeReader ─► value
 * </pre>
 */
final class RecordCodec implements Codec {
    static final RecordCodec INSTANCE = new RecordCodec();

    private RecordCodec() {
    }

    @Override
    public byte[] encode(final Object value, final Type type) {
        return encode(value, type, used -> {});
    }

    /**
     * Encodes a value. Reports to {@code onUsed} each field, enum constant and subclass that
     * appears in the encoding.
     */
    byte[] encode(final Object value, final Type type, final Consumer<Object> onUsed) {
        return Cbor.write(new CborTreeBuilder(onUsed).tree(value, type));
    }

    @Override
    public Object decode(final byte[] bytes, final Type type) {
        return CborTreeReader.STRICT.value(Cbor.read(bytes), type);
    }

    @Override
    public Object decodeReply(final byte[] bytes, final Type type) {
        return CborTreeReader.LENIENT.value(Cbor.read(bytes), type);
    }
}
