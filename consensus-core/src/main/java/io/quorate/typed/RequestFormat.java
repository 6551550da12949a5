package io.quorate.typed;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Set;
import org.agrona.DirectBuffer;

/**
 * A typed command or query as bytes. Logs hold this layout, so it never changes.
 * <pre>
 *  0      1     2      3        4
 *  +------+-----+------+--------+---------------+--------------------+
 *  | 0xC1 | 'Q' | form | length | name in UTF-8 | the codec's bytes  |
 *  +------+-----+------+--------+---------------+--------------------+
 * </pre>
 * Forms 1 and 2 are a call and a check in format 1; forms 3 and 4 are the same in format 2. Only
 * forms 3 and 4 are written. The others come from old logs, and from clients of the last release.
 *
 * @param isCheck    whether it is a query that asks if the member could execute this command
 * @param isComplete whether it has format 2, and wants its reply in that; see {@link Encoding}
 */
record RequestFormat(boolean isCheck, boolean isComplete, String name, ByteBuffer payload) {
    private static final byte MAGIC = (byte) 0xC1;       // no text in UTF-8 begins with it
    private static final int FORMS = 4;
    private static final int HEAD = 4;
    private static final int NAME_MAX = 255;

    /** Encodes a command or query, and adds to {@code features} unless that is null. */
    static RequestFormat of(final Object call, final Codec codec,
            final Set<CborTreeBuilder.Feature> features) {
        final Class<?> type = StoredNames.classOf(call);
        try {
            return new RequestFormat(false, true, nameOf(type),
                    ByteBuffer.wrap(RecordCodec.encode(codec,
                            new CborTreeBuilder(Encoding.COMPLETE, features), call, type).clone()));
        } catch (final Exception e) {
            throw new CodecException(type.getName() + " cannot be encoded, and was not sent", e);
        }
    }

    /** Returns the stored name of a class of calls, if a request can hold it. */
    static String nameOf(final Class<?> type) {
        final String name = StoredNames.of(type);
        if (name.isEmpty() || name.getBytes(UTF_8).length > NAME_MAX) {
            throw new CodecException("the name '" + name + "' must be 1 to " + NAME_MAX
                    + " bytes long; rename the class, or set its name with @StoredAs");
        }
        return name;
    }

    /**
     * Returns a check without a name, which a member answers without executing anything. As a
     * query it asks for the class of the queries named {@code text}.
     * In the log it stands for a command that the leader has refused with that text.
     */
    static byte[] probe(final String text) {
        return new RequestFormat(true, true, "", ByteBuffer.wrap(text.getBytes(UTF_8))).bytes();
    }

    /** The text of a {@link #probe}. */
    String text() {
        return UTF_8.decode(payload.duplicate()).toString();
    }

    boolean isProbe() {
        return isCheck && name.isEmpty();
    }

    /** Returns the check of this command. */
    byte[] check() {
        return new RequestFormat(true, isComplete, name, payload).bytes();
    }

    byte[] bytes() {
        final byte[] text = name.getBytes(UTF_8);
        final int form = (isComplete ? 3 : 1) + (isCheck ? 1 : 0);
        return ByteBuffer.allocate(HEAD + text.length + payload.capacity()).put(MAGIC)
                .put((byte) 'Q').put((byte) form).put((byte) text.length).put(text)
                .put(payload.duplicate()).array();
    }

    /** Reads a request; null if the bytes are not one. */
    static RequestFormat read(final DirectBuffer buffer, final int offset, final int length) {
        if (length < HEAD || buffer.getByte(offset) != MAGIC || buffer.getByte(offset + 1) != 'Q') {
            return null;
        }
        final byte form = buffer.getByte(offset + 2);
        final int nameLength = buffer.getByte(offset + 3) & 0xff;
        if (form < 1 || form > FORMS || length < HEAD + nameLength) {
            return null;
        }
        final byte[] payload = new byte[length - HEAD - nameLength];
        buffer.getBytes(offset + HEAD + nameLength, payload);
        return new RequestFormat(form % 2 == 0, form > 2,
                buffer.getStringWithoutLengthUtf8(offset + HEAD, nameLength),
                ByteBuffer.wrap(payload));
    }
}
