package io.quorate.typed;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import org.agrona.DirectBuffer;

/**
 * A typed command or query as bytes. Logs hold this layout, so it never changes.
 * <pre>
 *  0      1     2      3        4
 *  +------+-----+------+--------+---------------+--------------------+
 *  | 0xC1 | 'Q' | form | length | name in UTF-8 | the codec's bytes  |
 *  +------+-----+------+--------+---------------+--------------------+
 * </pre>
 *
 * @param isCheck form 2: a query that asks whether the member could execute this command; form 1
 *                is the call itself
 */
record RequestFormat(boolean isCheck, String name, ByteBuffer payload) {
    private static final byte MAGIC = (byte) 0xC1;       // no text in UTF-8 begins with it
    private static final byte CALL = 1;
    private static final byte CHECK = 2;
    private static final int HEAD = 4;
    private static final int NAME_MAX = 255;

    static byte[] call(final String name, final byte[] payload) {
        return write(CALL, name, payload);
    }

    static byte[] check(final String name, final byte[] payload) {
        return write(CHECK, name, payload);
    }

    private static byte[] write(final byte form, final String name, final byte[] payload) {
        final byte[] text = name.getBytes(UTF_8);
        if (text.length == 0 || text.length > NAME_MAX) {
            throw new CodecException("the name '" + name + "' must have 1 to " + NAME_MAX
                    + " bytes; give the class another one, or @StoredAs");
        }
        return ByteBuffer.allocate(HEAD + text.length + payload.length).put(MAGIC).put((byte) 'Q')
                .put(form).put((byte) text.length).put(text).put(payload).array();
    }

    /** Reads a request; null if the bytes are not one. */
    static RequestFormat read(final DirectBuffer buffer, final int offset, final int length) {
        if (length < HEAD || buffer.getByte(offset) != MAGIC || buffer.getByte(offset + 1) != 'Q') {
            return null;
        }
        final byte form = buffer.getByte(offset + 2);
        final int nameLength = buffer.getByte(offset + 3) & 0xff;
        if (form != CALL && form != CHECK || length < HEAD + nameLength) {
            return null;
        }
        final byte[] payload = new byte[length - HEAD - nameLength];
        buffer.getBytes(offset + HEAD + nameLength, payload);
        return new RequestFormat(form == CHECK,
                buffer.getStringWithoutLengthUtf8(offset + HEAD, nameLength),
                ByteBuffer.wrap(payload));
    }
}
