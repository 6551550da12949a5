package io.quorate.node;

import io.quorate.internal.node.replies.ReplyRing;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The node's answer to one command. A flyweight: valid only during the call that hands it over.
 */
public final class Answer {
    private final UnsafeBuffer reply = new UnsafeBuffer(0, 0);
    private final ReplyRing ring;
    private Outcome outcome;
    private int slot;
    private int leaderId;
    private long index;
    private long correlationId;

    Answer(final ReplyRing ring) {
        this.ring = ring;
    }

    /** Reads the answer at that offset; returns the offset of the next one. */
    int wrap(final DirectBuffer answers, final int at) {
        slot = answers.getInt(at + ReplyRing.SLOT);
        leaderId = answers.getInt(at + ReplyRing.LEADER_ID);
        outcome = Outcome.ofCode(answers.getInt(at + ReplyRing.OUTCOME));
        index = answers.getLong(at + ReplyRing.INDEX);
        return ring.wrapBytes(answers, at, reply);
    }

    /** Sets this answer to an unknown outcome, for a request whose node has stopped. */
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
     * Returns the log index of an executed command, or the applied index at which a read was
     * answered; otherwise 0.
     */
    public long index() {
        return index;
    }

    /** The leader as far as this node knows; 0 if it knows none. */
    public int leaderId() {
        return leaderId;
    }

    /**
     * Returns the state machine's reply if the outcome is {@code COMMITTED} or {@code ANSWERED},
     * and the reason as text if it is {@code REFUSED}. For other outcomes the content is internal.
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
