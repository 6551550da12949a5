package io.quorate.typed;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.internal.typed.TypedErrors;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;

/**
 * The reply to a typed call as bytes. Its first byte tells what follows; a text is its length in
 * four bytes, big-endian, then UTF-8.
 * <pre>
 *   0xC1  a value     the codec's bytes
 *   0xC2  a refusal   its message, the name of its reason's class, the codec's bytes
 *   0xC3  an error    its message
 * </pre>
 * The answer to a check is an error, or a value without bytes. Two things follow: the
 * cluster's format in one byte, and in UTF-8 a class name, a semicolon and a digest.
 */
final class ResponseFormat {
    private static final byte VALUE = (byte) 0xC1;
    private static final byte REFUSAL = (byte) 0xC2;
    private static final byte ERROR = TypedErrors.FIRST_BYTE;

    /**
     * A member's answer to a check.
     *
     * @param error        why it cannot execute the command; null if it can
     * @param format       the format in effect, as far as it has applied the log; 0 if the answer
     *                     is no typed state machine's
     * @param handledClass the class that its handler takes; empty if it does not tell
     * @param digest       the {@link TypeDigest} of that class; likewise
     */
    record Check(String error, int format, String handledClass, String digest) {
        /** Added to the format: as a leader, this member would not validate commands. */
        static final int UNVALIDATED = 64;

        static Check read(final byte[] response) {
            final ByteBuffer source = ByteBuffer.wrap(response);
            final String error = switch (response.length == 0 ? 0 : source.get()) {
                case VALUE -> null;
                case ERROR -> text(source);
                default -> throw notTyped();
            };
            final int format = source.hasRemaining() ? source.get() : 0;
            final String[] handler = (new String(rest(source), UTF_8) + ";").split(";", -1);
            return new Check(error, format, handler[0], handler[1]);
        }

        /** Encodes it, and shortens the texts if it would exceed {@code limit} bytes. */
        byte[] bytes(final int limit) {
            final byte[] head =
                    error == null ? value(new byte[0]) : ResponseFormat.error(error, limit - 1);
            final byte[] name = (error == null ? handledClass + ";" + digest : "").getBytes(UTF_8);
            final int told = head.length + 1 + name.length > limit ? 0 : name.length;
            return ByteBuffer.allocate(head.length + 1 + told).put(head).put((byte) format)
                    .put(name, 0, told).array();
        }
    }

    private ResponseFormat() {
    }

    static byte[] value(final byte[] encoded) {
        return ByteBuffer.allocate(1 + encoded.length).put(VALUE).put(encoded).array();
    }

    /** Encodes a refusal with its reason, both as text and, unless it is a string, by the codec. */
    static byte[] refusal(final Object reason, final Codec codec, final Encoding encoding)
            throws Exception {
        final Class<?> type = StoredNames.classOf(reason);
        final byte[] message = text(reason.toString());
        final byte[] name = text(StoredNames.of(type));
        final byte[] encoded = type == String.class ? new byte[0]
                : RecordCodec.encode(codec, encoding, reason, type);
        return ByteBuffer.allocate(1 + message.length + name.length + encoded.length).put(REFUSAL)
                .put(message).put(name).put(encoded).array();
    }

    static byte[] error(final String message) {
        final byte[] text = text(message);
        return ByteBuffer.allocate(1 + text.length).put(ERROR).put(text).array();
    }

    /** Encodes an error, and shortens its message if it would exceed {@code limit} bytes. */
    static byte[] error(final String message, final int limit) {
        final byte[] whole = error(message);
        return whole.length <= limit || message.isEmpty() ? whole
                : error(message.substring(0, message.length() * 7 / 8), limit);
    }

    private static byte[] text(final String text) {
        final byte[] bytes = text.getBytes(UTF_8);
        return ByteBuffer.allocate(Integer.BYTES + bytes.length).putInt(bytes.length).put(bytes)
                .array();
    }

    private static String text(final ByteBuffer source) {
        final byte[] bytes = new byte[source.getInt()];
        source.get(bytes);
        return new String(bytes, UTF_8);
    }

    /**
     * Returns the value in a response, still encoded by the codec.
     *
     * @throws RefusedException if it is a refusal
     * @throws CodecException   if it is an error, or no response
     */
    static byte[] valueOf(final byte[] response, final Codec codec) {
        final ByteBuffer source = ByteBuffer.wrap(response);
        return switch (response.length == 0 ? 0 : source.get()) {
            case VALUE -> rest(source);
            case REFUSAL -> throw refused(text(source), text(source), rest(source), codec);
            case ERROR -> throw new CodecException(text(source));
            default -> throw notTyped();
        };
    }

    private static CodecException notTyped() {
        return new CodecException("the members' state machine is not a TypedStateMachine; send it"
                + " raw bytes with a QuorateClient");
    }

    private static byte[] rest(final ByteBuffer source) {
        final byte[] rest = new byte[source.remaining()];
        source.get(rest);
        return rest;
    }

    private static RefusedException refused(final String message, final String name,
            final byte[] reason, final Codec codec) {
        return new RefusedException(message, type -> !StoredNames.of(type).equals(name) ? null
                : type == String.class ? message : decode(reason, type, codec));
    }

    static Object decode(final byte[] value, final Type type, final Codec codec) {
        try {
            return codec.decodeReply(value, type);
        } catch (final Exception e) {
            throw new CodecException("the call was executed, but its reply cannot be decoded as "
                    + type.getTypeName(), e);
        }
    }
}
