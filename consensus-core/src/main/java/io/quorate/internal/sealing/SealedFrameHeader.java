package io.quorate.internal.sealing;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.wire.Message;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The header of the frames of a sealed connection.
 * <pre>
 *  0        4    5    6        8
 *  +--------+----+----+--------+---------------------------------------------------+
 *  | key id | v  |type| detail | HELLO, ANSWER: a message of the Noise handshake    |
 *  +--------+----+----+--------+ SEALED: number (8), encrypted message, tag (16)    |
 *                              +---------------------------------------------------+
 * </pre>
 * Version and type stand where a {@link Message} has them, and no message has these types. So a
 * receiver without keys drops such a frame and counts it. The key id is a random number that names
 * one handshake and its keys. A NOTICE is not authenticated: it only leads to another handshake,
 * or to clear text where that is accepted.
 */
public final class SealedFrameHeader {
    /** The bytes that sealing adds to a message. */
    public static final int OVERHEAD = 32;
    /** The length of the longest sealed frame in bytes. */
    public static final int FRAME_MAX = 2 << 20;

    /** The detail is {@link #hintOf} the key that the initiator expects of the responder. */
    static final int HELLO = 16;
    static final int ANSWER = 17;
    static final int SEALED = 18;
    /** The detail is one of the following. */
    static final int NOTICE = 19;
    /** The responder does not know the key id, or wants new keys. */
    static final int RENEW = 0;
    /** The responder's key is not the one that the HELLO expects. */
    static final int OTHER_KEY = 1;
    /** The responder does not list the initiator's key, or not for that member. */
    static final int NOT_LISTED = 2;

    static final int LENGTH = 8;
    static final int HANDSHAKE_MAX = 224;                // a datagram of 256 bytes carries it
    static final int INVALID = -1;
    /** The wire version of sealed frames and handshakes, whatever the frames inside have. */
    static final byte WIRE_VERSION = 5;

    private static final int VERSION_AT = 4;
    private static final int TYPE = 5;
    private static final int DETAIL = 6;

    private SealedFrameHeader() {
    }

    /**
     * Whether a frame lacks the header of a sealed connection. Such a frame may be a message in
     * clear text, or anything else.
     */
    public static boolean isClear(final DirectBuffer frame, final int offset, final int length) {
        return length < LENGTH || (frame.getByte(offset + TYPE) & ~3) != HELLO;
    }

    /**
     * Whether a frame is meant for a {@link SealedStreamInitiator}: an answer to a HELLO, or a
     * notice.
     */
    public static boolean isResponse(final DirectBuffer frame, final int offset, final int length) {
        final int type = typeOf(frame, offset, length);
        return type == ANSWER || type == NOTICE;
    }

    /** Whether a frame begins a handshake. */
    public static boolean isHello(final DirectBuffer frame, final int offset, final int length) {
        return typeOf(frame, offset, length) == HELLO;
    }

    /** Returns a frame's type; {@link #INVALID} if its header is not valid for that type. */
    static int typeOf(final DirectBuffer frame, final int offset, final int length) {
        if (isClear(frame, offset, length)
                || frame.getByte(offset + VERSION_AT) != WIRE_VERSION) {
            return INVALID;
        }
        final int type = frame.getByte(offset + TYPE);
        final int detail = detailOf(frame, offset);
        final boolean isPossible = switch (type) {
            case HELLO -> length >= LENGTH + NoiseHandshake.FIRST_LENGTH && length <= HANDSHAKE_MAX;
            case ANSWER -> length >= LENGTH + NoiseHandshake.SECOND_LENGTH
                    && length <= HANDSHAKE_MAX && detail == 0;
            case SEALED -> length >= OVERHEAD && length <= FRAME_MAX && detail == 0;
            default -> length == LENGTH && detail <= NOT_LISTED;
        };
        return isPossible ? type : INVALID;
    }

    static int keyIdOf(final DirectBuffer frame, final int offset) {
        return frame.getInt(offset, LITTLE_ENDIAN);
    }

    static int detailOf(final DirectBuffer frame, final int offset) {
        return frame.getShort(offset + DETAIL, LITTLE_ENDIAN) & 0xffff;
    }

    /** A copy of what follows the header. */
    static byte[] bodyOf(final DirectBuffer frame, final int offset, final int length) {
        final byte[] body = new byte[length - LENGTH];
        frame.getBytes(offset + LENGTH, body);
        return body;
    }

    /**
     * Returns 16 bits of a public key, by which a responder can tell that a HELLO is not for it.
     */
    static int hintOf(final byte[] publicKey) {
        return (publicKey[0] & 0xff) | (publicKey[1] & 0xff) << Byte.SIZE;
    }

    static void write(final MutableDirectBuffer frame, final int type, final int keyId,
            final int detail) {
        frame.putInt(0, keyId, LITTLE_ENDIAN);
        frame.putByte(VERSION_AT, WIRE_VERSION);
        frame.putByte(TYPE, (byte) type);
        frame.putShort(DETAIL, (short) detail, LITTLE_ENDIAN);
    }

    /** Creates a frame from the header's fields and a body. */
    static DirectBuffer of(final int type, final int keyId, final int detail, final byte[] body) {
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[LENGTH + body.length]);
        write(frame, type, keyId, detail);
        frame.putBytes(LENGTH, body);
        return frame;
    }
}
