package io.quorate.wire;

import io.quorate.internal.frames.Crc32c;
import io.quorate.internal.frames.MessageType;
import org.agrona.DirectBuffer;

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
    static final int LENGTH_FIXED = MessageType.fixedLength(MessageType.CLIENT_REPLY);
    private static final int OUTCOME = 48;
    private static final int LEADER_ID = 52;
    private static final int CORRELATION = 56;
    private static final int INDEX = 64;
    private static final int BODY_CRC = 72;

    private byte[] filled = {};

    /** Creates a flyweight that wraps received frames. */
    public ClientReply() {
        super(MessageType.CLIENT_REPLY, LENGTH_FIXED);
    }

    /** Creates a message with a buffer of its own, to be filled and sent. */
    public static ClientReply allocated() {
        return withOwnBuffer(new ClientReply());
    }

    /**
     * Whether the body is intact and all fields are valid. Call this before reading the message.
     */
    public boolean isSound() {
        return outcome() > 0 && leaderId() >= 0 && getInt(BODY_CRC) == bodyCrc();
    }

    /** The result of the request, as a code of the node's outcomes; 1 or more. */
    public int outcome() {
        return getInt(OUTCOME);
    }

    /** The leader, as the sender knows it; 0 if it does not. */
    public int leaderId() {
        return getInt(LEADER_ID);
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
        putInt(OUTCOME, outcome);
        putInt(LEADER_ID, leaderId);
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
        putInt(BODY_CRC, Crc32c.of(body, offset, length));
        return this;
    }

    /**
     * Makes this a reply that a client has received, with a copy of the body and without a header.
     * Allocates only for a longer body than ever before.
     */
    @SuppressWarnings("ReferenceEquality")       // identity is meant
    public ClientReply fill(final int outcome, final int leaderId, final long correlation,
            final long index, final DirectBuffer body, final int offset, final int length) {
        if (filled.length < LENGTH_FIXED + length) {
            filled = new byte[LENGTH_FIXED + length];
        }
        if (buffer().byteArray() != filled || bodyLength() != length) {
            buffer().wrap(filled, 0, LENGTH_FIXED + length);
        }
        body.getBytes(offset, filled, LENGTH_FIXED, length);
        return outcome(outcome, leaderId).correlation(correlation).index(index);
    }
}
