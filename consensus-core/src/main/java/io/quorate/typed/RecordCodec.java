package io.quorate.typed;

import java.lang.reflect.Type;
import java.util.function.Consumer;

/**
 * The codec of {@link Codec#records}.
 * <pre>
 *   value ──► TreeBuilder ──► tree ──► Cbor ──► bytes ──► Cbor ──► tree ──► TreeReader ──► value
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

    /** The same; {@code onUsed} gets each field, constant and variant that a reader must know. */
    byte[] encode(final Object value, final Type type, final Consumer<Object> onUsed) {
        return Cbor.write(new TreeBuilder(onUsed).tree(value, type));
    }

    @Override
    public Object decode(final byte[] bytes, final Type type) {
        return TreeReader.STRICT.value(Cbor.read(bytes), type);
    }

    @Override
    public Object decodeReply(final byte[] bytes, final Type type) {
        return TreeReader.LENIENT.value(Cbor.read(bytes), type);
    }
}
