package io.quorate.node;

import io.quorate.Internal;
import io.quorate.node.local.LongReplies;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The node's answer to one command, as it lies in the submitter's ring.
 * <pre>
 *  0        4          8         12            16               24
 *  +--------+----------+---------+-------------+----------------+----------------------------+
 *  |  slot  | leaderId | outcome | replyLength |     index      | the state machine's reply  |
 *  +--------+----------+---------+-------------+----------------+----------------------------+
 * </pre>
 * A negative {@code replyLength} stands for a reply of as many bytes in {@link LongReplies}. A
 * flyweight: valid only during the call that hands it over.
 */
public final class Answer {
    private static final int SLOT = 0;
    private static final int LEADER_ID = 4;
    private static final int OUTCOME = 8;
    private static final int REPLY_LENGTH = 12;
    private static final int INDEX = 16;
    private static final int REPLY = 24;

    private final UnsafeBuffer reply = new UnsafeBuffer(0, 0);
    private final LongReplies longReplies;
    private Outcome outcome;
    private int slot;
    private int leaderId;
    private long index;
    private long correlationId;

    Answer(final LongReplies longReplies) {
        this.longReplies = longReplies;
    }

    /** Bytes that an answer takes in the ring. */
    @Internal
    public static int lengthOf(final int replyLength) {
        return BitUtil.align(REPLY + replyLength, Long.BYTES);
    }

    @Internal
    public static void write(final MutableDirectBuffer target, final int at, final int slot,
            final Outcome outcome, final int leaderId, final long index, final DirectBuffer reply,
            final int replyLength) {
        target.putInt(at + SLOT, slot);
        target.putInt(at + LEADER_ID, leaderId);
        target.putInt(at + OUTCOME, outcome.code());
        target.putInt(at + REPLY_LENGTH, replyLength);
        target.putLong(at + INDEX, index);
        if (replyLength > 0) {
            target.putBytes(at + REPLY, reply, 0, replyLength);
        }
    }

    /** Reads the answer at that offset; returns the offset of the next one. */
    int wrap(final DirectBuffer answers, final int at) {
        slot = answers.getInt(at + SLOT);
        leaderId = answers.getInt(at + LEADER_ID);
        outcome = Outcome.ofCode(answers.getInt(at + OUTCOME));
        index = answers.getLong(at + INDEX);
        final int length = answers.getInt(at + REPLY_LENGTH);
        if (length < 0) {
            longReplies.read(reply, -length);
            return at + lengthOf(0);
        }
        if (length > 0 || reply.capacity() > 0) {
            reply.wrap(answers, at + REPLY, length);
        }
        return at + lengthOf(length);
    }

    /** Makes this the answer of a node that has stopped. */
    void indeterminate(final int ofSlot) {
        slot = ofSlot;
        leaderId = 0;
        outcome = Outcome.INDETERMINATE;
        index = 0;
        reply.wrap(0, 0);
    }

    void correlationId(final long id) {
        correlationId = id;
    }

    int slot() {
        return slot;
    }

    /** The number that the submitter gave to the command. */
    public long correlationId() {
        return correlationId;
    }

    /** The outcome of the command; never {@link Outcome#ACCEPTED}. */
    public Outcome outcome() {
        return outcome;
    }

    /**
     * The entry's index if the command was executed; the last applied entry if a read was
     * {@link Outcome#ANSWERED}; else 0.
     */
    public long index() {
        return index;
    }

    /** The leader as far as this node knows; 0 if it knows none. */
    public int leaderId() {
        return leaderId;
    }

    /**
     * The state machine's reply if {@code COMMITTED} or {@code ANSWERED}; the reason in words if
     * {@code REFUSED}; otherwise not meant for users.
     */
    public DirectBuffer reply() {
        return reply;
    }

    /**
     * Which circuit breaker refused the request, if it is {@link Outcome#OVERLOADED}; else null.
     * Allocates.
     */
    public Overload overload() {
        return outcome == Outcome.OVERLOADED ? Overload.read(reply, reply.capacity()) : null;
    }
}
