package io.quorate.internal.messages;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.internal.frames.Crc32c;
import io.quorate.internal.frames.MessageType;
import io.quorate.wire.ClientReply;
import io.quorate.wire.Message;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * All replies that one duty cycle of a member has for a client.
 * <pre>
 *  0                40       44       48
 *  +----------------+--------+--------+------------------+------------------+----
 *  |     header     |bodyCrc |   0    |      record      |      record      | ...
 *  +----------------+--------+--------+------------------+------------------+----
 * </pre>
 * A record contains one reply, or the replies to requests with consecutive correlations whose
 * commands have consecutive indexes. The fields before the replies are those of the first.
 * <pre>
 *  0        4        8                16               24       28       32
 *  +--------+--------+----------------+----------------+--------+--------+---------+---------+--
 *  |outcome |leaderId|  correlation   |     index      | length |  more  |  reply  |  reply  | ...
 *  +--------+--------+----------------+----------------+--------+--------+---------+---------+--
 * </pre>
 * {@code length} is that of each reply, which is padded to a multiple of 8; {@code more} is the
 * number of replies after the first. Each is read as a {@link ClientReply}.
 */
public final class ClientReplies extends Message {
    static final int LENGTH_FIXED = MessageType.fixedLength(MessageType.CLIENT_REPLIES);
    private static final int BODY_CRC = 40;
    private static final int ALIGNMENT = 8;
    private static final int HEAD_LENGTH = 32;
    private static final int OUTCOME = 0;                    // offsets in a record
    private static final int LEADER_ID = 4;
    private static final int CORRELATION = 8;
    private static final int INDEX = 16;
    private static final int REPLY_LENGTH = 24;
    private static final int MORE = 28;
    private static final int MORE_MAX = 0xFFFF;

    /** Creates a flyweight that wraps received frames. */
    public ClientReplies() {
        super(MessageType.CLIENT_REPLIES, LENGTH_FIXED);
    }

    /** Creates a message with a buffer of its own, to be filled and sent. */
    public static ClientReplies allocated() {
        return withOwnBuffer(new ClientReplies());
    }

    /**
     * Whether the body is intact and consists of complete records. Call this before reading the
     * message.
     */
    public boolean isSound() {
        return getInt(BODY_CRC) == bodyCrc() && isWhole();
    }

    private boolean isWhole() {
        int left = bodyLength();
        while (left >= HEAD_LENGTH) {
            final int at = buffer().capacity() - left;
            final int length = getInt(at + REPLY_LENGTH);
            final int more = getInt(at + MORE);
            if (length < 0 || length > left - HEAD_LENGTH || more < 0 || more > MORE_MAX
                    || (more + 1L) * padded(length) > left - HEAD_LENGTH
                    || getInt(at + OUTCOME) <= 0 || getInt(at + LEADER_ID) < 0) {
                return false;
            }
            left -= next(at) - at;
        }
        return left == 0 && bodyLength() > 0;
    }

    private static int padded(final int replyLength) {
        return BitUtil.align(replyLength, ALIGNMENT);
    }

    /** Returns the most bytes that a reply of {@code replyLength} bytes adds to the body. */
    public static int lengthOf(final int replyLength) {
        return HEAD_LENGTH + padded(replyLength);
    }

    /**
     * Writes a record with one reply at {@code at}, which must have room; returns the record's end.
     */
    public static int write(final MutableDirectBuffer body, final int at, final int outcome,
            final int leaderId, final long correlation, final long index,
            final DirectBuffer reply, final int length) {
        body.putInt(at + OUTCOME, outcome, LITTLE_ENDIAN);
        body.putInt(at + LEADER_ID, leaderId, LITTLE_ENDIAN);
        body.putLong(at + CORRELATION, correlation, LITTLE_ENDIAN);
        body.putLong(at + INDEX, index, LITTLE_ENDIAN);
        body.putLong(at + REPLY_LENGTH, length, LITTLE_ENDIAN);
        body.putBytes(at + HEAD_LENGTH, reply, 0, length);
        return at + lengthOf(length);
    }

    /**
     * Returns whether a reply can be merged into the body's last record. It needs the same outcome,
     * leader and length, and the next correlation id and index.
     *
     * @param record where that record starts
     */
    public static boolean isNext(final DirectBuffer body, final int record, final int outcome,
            final int leaderId, final long correlation, final long index, final int length) {
        final int count = body.getInt(record + MORE, LITTLE_ENDIAN) + 1;
        return index != 0 && body.getLong(record + INDEX, LITTLE_ENDIAN) + count == index
                && body.getLong(record + CORRELATION, LITTLE_ENDIAN) + count == correlation
                && body.getInt(record + REPLY_LENGTH, LITTLE_ENDIAN) == length
                && count <= MORE_MAX && body.getInt(record + OUTCOME, LITTLE_ENDIAN) == outcome
                && body.getInt(record + LEADER_ID, LITTLE_ENDIAN) == leaderId;
    }

    /**
     * Appends a reply to {@code record}, which ends at {@code at}; returns the record's new end.
     */
    public static int join(final MutableDirectBuffer body, final int record, final int at,
            final DirectBuffer reply, final int length) {
        body.putInt(record + MORE, body.getInt(record + MORE, LITTLE_ENDIAN) + 1, LITTLE_ENDIAN);
        body.putBytes(at, reply, 0, length);
        return at + padded(length);
    }

    /** Sets the checksum of the records that will be sent with this message. */
    public void body(final DirectBuffer body, final int length) {
        putInt(BODY_CRC, Crc32c.of(body, 0, length));
    }

    /** Where the first record starts. */
    public int first() {
        return LENGTH_FIXED;
    }

    /** Where the next record starts; after the last one, the end of the frame. */
    public int next(final int at) {
        return at + HEAD_LENGTH + count(at) * padded(length(at));
    }

    private int length(final int at) {
        return getInt(at + REPLY_LENGTH);
    }

    /** Returns the number of replies in the record at {@code at}; 1 to 65536. */
    public int count(final int at) {
        return getInt(at + MORE) + 1;
    }

    /** Whether there is a record at {@code at}. */
    public boolean has(final int at) {
        return at < buffer().capacity();
    }

    /**
     * Reads the {@code nth} reply of a record, from 0 on, into {@code reply}. Its bytes are valid
     * until the next call.
     */
    public void read(final int at, final int nth, final ClientReply reply) {
        final int length = length(at);
        reply.fill(getInt(at + OUTCOME), getInt(at + LEADER_ID), getLong(at + CORRELATION) + nth,
                getLong(at + INDEX) + nth, buffer(), at + HEAD_LENGTH + nth * padded(length),
                length);
    }
}
