package io.quorate.wire;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The reply to a {@link ClientRequest}. A leader sends it to the member that forwarded the request;
 * a client gets it as part of a message with several replies.
 * <pre>
 *  0                40               48       52       56               64               72
 *  +----------------+----------------+--------+--------+----------------+----------------+
 *  |     header     |       0        |outcome |leaderId|  correlation   |     index      |
 *  +--------+-------+----------------+--------+--------+----------------+----------------+
 *  | bodyCrc|   0   |  the reply, or the leader's address if the sender does not lead
 *  +--------+-------+ 80
 * </pre>
 */
public final class ClientReply extends Message {
    static final int LENGTH_FIXED = 80;
    private static final int OUTCOME = 48;
    private static final int LEADER_ID = 52;
    private static final int CORRELATION = 56;
    private static final int INDEX = 64;
    private static final int BODY_CRC = 72;

    /** Creates a flyweight that wraps received frames. */
    public ClientReply() {
        super(MessageType.CLIENT_REPLY, LENGTH_FIXED);
    }

    /** Creates a message with a buffer of its own, to be filled and sent. */
    public static ClientReply allocated() {
        final ClientReply message = new ClientReply();
        message.allocate();
        return message;
    }

    /**
     * Whether the body is intact and all fields are valid. Call this before reading the message.
     */
    public boolean isSound() {
        return outcome() > 0 && leaderId() >= 0 && buffer().getInt(BODY_CRC, LITTLE_ENDIAN)
                == Crc32c.of(buffer(), LENGTH_FIXED, bodyLength());
    }

    /** Whether the reply record at {@code at} has a valid outcome and leader id. */
    static boolean isSound(final DirectBuffer records, final int at) {
        return records.getInt(at, LITTLE_ENDIAN) > 0
                && records.getInt(at + LEADER_ID - OUTCOME, LITTLE_ENDIAN) >= 0;
    }

    /** Whether the reply record at {@code at} has this {@code outcome} and {@code leaderId}. */
    static boolean isSame(final DirectBuffer records, final int at, final int outcome,
            final int leaderId) {
        return records.getInt(at, LITTLE_ENDIAN) == outcome
                && records.getInt(at + LEADER_ID - OUTCOME, LITTLE_ENDIAN) == leaderId;
    }

    /** Writes the first fields of a record in a message of replies. */
    static void write(final MutableDirectBuffer records, final int at, final int outcome,
            final int leaderId, final long correlation, final long index) {
        records.putInt(at, outcome, LITTLE_ENDIAN);
        records.putInt(at + LEADER_ID - OUTCOME, leaderId, LITTLE_ENDIAN);
        records.putLong(at + CORRELATION - OUTCOME, correlation, LITTLE_ENDIAN);
        records.putLong(at + INDEX - OUTCOME, index, LITTLE_ENDIAN);
    }

    /** The result of the request, as a code of the node's outcomes; 1 or more. */
    public int outcome() {
        return buffer().getInt(OUTCOME, LITTLE_ENDIAN);
    }

    /** The leader, as the sender knows it; 0 if it does not. */
    public int leaderId() {
        return buffer().getInt(LEADER_ID, LITTLE_ENDIAN);
    }

    /** The correlation id of the request that this reply answers. */
    public long correlation() {
        return getLong(CORRELATION);
    }

    /** The index of the command in the log, or the id of an opened session; else 0. */
    public long index() {
        return getLong(INDEX);
    }

    /** Where the body starts in {@link #buffer}. */
    public static int bodyOffset() {
        return LENGTH_FIXED;
    }

    /** Sets {@link #outcome} and {@link #leaderId}. */
    public ClientReply outcome(final int outcome, final int leaderId) {
        buffer().putInt(OUTCOME, outcome, LITTLE_ENDIAN);
        buffer().putInt(LEADER_ID, leaderId, LITTLE_ENDIAN);
        return this;
    }

    /** Sets {@link #correlation}. */
    public ClientReply correlation(final long correlation) {
        putLong(CORRELATION, correlation);
        return this;
    }

    /** Sets {@link #index}. */
    public ClientReply index(final long index) {
        putLong(INDEX, index);
        return this;
    }

    /** Sets the checksum of the body that will be sent with this message. */
    public ClientReply body(final DirectBuffer body, final int offset, final int length) {
        buffer().putInt(BODY_CRC, Crc32c.of(body, offset, length), LITTLE_ENDIAN);
        return this;
    }
}
