package io.quorate.node;

import io.quorate.internal.node.replies.LocalSubmitters;
import io.quorate.internal.node.replies.LocalSubmitters.RequestRingLayout;
import io.quorate.internal.node.replies.ReplyRing;
import io.quorate.wire.ClientRequest;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.LangUtil;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.ControlledMessageHandler.Action;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;

/**
 * Submits commands and reads to a node without waiting. Each one that was accepted gets exactly one
 * answer.
 * <pre>
 *   submit ──► │ commands of all submitters │ ──► node's thread
 *   poll   ◄── │   answers to this one      │ ◄── node's thread
 * </pre>
 * The number of unanswered commands is limited to a window, and there is room for all their
 * answers. So no answer is lost, and the node never waits for a slow submitter. Room for long
 * replies is taken as they come, up to a quarter of the largest heap for those that are unread.
 * Beyond that a command is {@link Outcome#ANSWER_TOO_LONG} and a read {@link Outcome#REFUSED}, with
 * the reason in words. A steady load allocates nothing. One thread at a time may use it.
 */
public final class Submitter implements AutoCloseable {
    private final int number;
    private final LocalSubmitters submitters;
    private final ManyToOneRingBuffer commands;
    private final OneToOneRingBuffer answers;
    private final Runnable waker;               // wakes the node's thread; null if not needed
    private final int maxCommandLength;
    private final ControlledMessageHandler onAnswers = this::onAnswers;
    private final Answer answer;
    private final long[] correlationIds;        // of unanswered commands, by slot
    private final boolean[] isTaken;
    private final int[] freeSlots;              // a queue, so that slots mostly rise by one
    private int firstFree;
    private int free;
    private AnswerHandler handler;
    private int room;                           // how many more answers this poll may hand over
    private int handedOver;                     // bytes of the next record that were handed over
    private Throwable thrown;                   // by the handler
    private volatile boolean isClosed;

    /**
     * Creates a submitter with that window.
     *
     * @hidden
     */
    @SuppressWarnings("exports")
    public Submitter(final LocalSubmitters submitters, final int window) {
        this.submitters = submitters;
        final ReplyRing ring = submitters.add(window, this::isAbandoned);
        number = ring.number;
        answers = ring.records;
        answer = new Answer(ring);
        commands = submitters.requests();
        waker = submitters.waker();
        maxCommandLength = submitters.maxCommandLength();
        correlationIds = new long[window];
        isTaken = new boolean[window];
        freeSlots = IntStream.range(0, window).toArray();
        free = window;
    }

    /**
     * Submits a command. Its bytes are copied before this returns.
     *
     * @param correlationId any number; the answer repeats it
     * @return {@link Outcome#ACCEPTED} if an answer will follow; else {@link Outcome#TOO_LARGE},
     *         {@link Outcome#STOPPED}, or {@link Outcome#BACK_PRESSURED} if the window or the
     *         node's ring is full
     * @throws IndexOutOfBoundsException if the command does not lie within its buffer
     */
    public Outcome submit(final long correlationId, final DirectBuffer command, final int offset,
            final int length) {
        return commit(write(ClientRequest.COMMAND, 0, correlationId, command, offset, length),
                length);
    }

    /**
     * Submits a query, which the node answers without an entry in the log. Its bytes are copied
     * before this returns. The answer is {@link Outcome#ANSWERED}; {@link Outcome#NOT_LEADER} or
     * {@link Outcome#BACK_PRESSURED} if it should be tried again; or {@link Outcome#UNSUPPORTED}.
     *
     * @param level         how current the answer must be
     * @param correlationId any number; the answer repeats it
     * @return as {@link #submit(long, DirectBuffer, int, int)} does
     * @throws IndexOutOfBoundsException if the query does not lie within its buffer
     */
    public Outcome read(final ReadLevel level, final long correlationId, final DirectBuffer query,
            final int offset, final int length) {
        return commit(write(ClientRequest.READ, level.code(), correlationId, query, offset, length),
                length);
    }

    /**
     * Submits a client's request, such as a command of a session, with the given body. The sender
     * and body fields of {@code request} are ignored.
     */
    public Outcome submit(final ClientRequest request, final DirectBuffer body, final int offset,
            final int length) {
        final int at =
                write(request.kind(), request.level(), request.correlation(), body, offset, length);
        if (at >= 0) {
            RequestRingLayout.writeSession(commands.buffer(), at, request.session(), request.seq(),
                    request.firstOutstanding());
        }
        return commit(at, length);
    }

    /** Writes a request into the ring. Returns its offset; less than 0 if it is refused. */
    private int write(final int kind, final int level, final long correlationId,
            final DirectBuffer body, final int offset, final int length) {
        body.boundsCheck(offset, length);                // a later exception would block the ring
        final int at = length > maxCommandLength || isOver() || free == 0 ? -1
                : commands.tryClaim(RequestRingLayout.typeOf(number),
                        RequestRingLayout.HEAD_LENGTH + length);
        if (at >= 0) {
            RequestRingLayout.write(commands.buffer(), at, take(correlationId), kind, level);
            commands.buffer().putBytes(at + RequestRingLayout.HEAD_LENGTH, body, offset, length);
        }
        return at;
    }

    /** Publishes the request from {@link #write} to the node, or returns why it was refused. */
    private Outcome commit(final int at, final int length) {
        if (at < 0) {
            return length > maxCommandLength ? Outcome.TOO_LARGE
                    : isOver() ? Outcome.STOPPED : Outcome.BACK_PRESSURED;
        }
        commands.commit(at);
        if (waker != null) {
            waker.run();
        }
        return Outcome.ACCEPTED;
    }

    private boolean isOver() {
        return isClosed || submitters.isStopped();
    }

    private int take(final long correlationId) {
        final int slot = freeSlots[firstFree];
        firstFree = wrapped(firstFree + 1);
        free--;
        correlationIds[slot] = correlationId;
        isTaken[slot] = true;
        return slot;
    }

    private int wrapped(final int place) {
        return place < freeSlots.length ? place : place - freeSlots.length;
    }

    /**
     * Passes the answers that have arrived to the handler. Once the node has stopped, unanswered
     * commands are {@link Outcome#INDETERMINATE}.
     *
     * @param limit the largest number of answers
     * @return how many there were
     */
    public int poll(final AnswerHandler handler, final int limit) {
        this.handler = handler;
        final boolean isStopped = submitters.isStopped();    // read first: no answer follows it
        final int most = Math.min(limit, correlationIds.length);
        room = most;
        answers.controlledRead(onAnswers, Integer.MAX_VALUE);
        if (room > 0) {
            answers.controlledRead(onAnswers, Integer.MAX_VALUE);
        }
        if (thrown != null) {
            final Throwable reason = thrown;
            thrown = null;
            LangUtil.rethrowUnchecked(reason);
        }
        final int polled = most - room;
        return isStopped && answers.size() == 0 ? polled + abandon(limit - polled) : polled;
    }

    /**
     * Passes the answers in one ring record to the handler. If the limit is reached within the
     * record, the next poll continues there.
     */
    private Action onAnswers(final int type, final MutableDirectBuffer buffer, final int offset,
            final int length) {
        int at = offset + handedOver;
        try {
            while (room > 0 && at < offset + length) {
                room--;
                at = answer.wrap(buffer, at);
                handOver(answer.slot());
            }
        } catch (final Throwable reason) {               // the rest of the record must not be lost
            thrown = reason;
            room = 0;
        }
        final boolean isOver = at == offset + length;
        handedOver = isOver ? 0 : at - offset;
        return isOver ? Action.CONTINUE : Action.ABORT;
    }

    private int abandon(final int limit) {
        int count = 0;
        for (int slot = 0; slot < isTaken.length && count < limit; slot++) {
            if (isTaken[slot]) {
                answer.indeterminate(slot);
                handOver(slot);
                count++;
            }
        }
        return count;
    }

    private void handOver(final int slot) {
        answer.correlationId(correlationIds[slot]);
        isTaken[slot] = false;
        freeSlots[wrapped(firstFree + free++)] = slot;
        handler.onAnswer(answer);
    }

    /** Commands that were accepted and not yet answered. */
    public int unanswered() {
        return freeSlots.length - free;
    }

    /** The longest command, in bytes. */
    public int maxCommandLength() {
        return maxCommandLength;
    }

    /** Closes the submitter; answers that are still to come are dropped. Idempotent. */
    @Override
    public void close() {
        isClosed = true;
    }

    /**
     * Returns the node's newest notice that it is busy; null before the first.
     *
     * @hidden
     */
    @SuppressWarnings("exports")
    public LocalSubmitters.Busy busy() {
        return submitters.busy();
    }

    /**
     * Returns the correlation id of this submitter's query that the notice names; else 0.
     *
     * @hidden
     */
    @SuppressWarnings("exports")
    public long runningIn(final LocalSubmitters.Busy notice) {
        return notice.submitter() == number && notice.slot() < isTaken.length
                && isTaken[notice.slot()] ? correlationIds[notice.slot()] : 0;
    }

    int number() {
        return number;
    }

    /**
     * Returns whether this submitter is closed and has no answer outstanding. A closed submitter
     * first discards the answers that have arrived.
     */
    private boolean isAbandoned() {
        if (!isClosed) {
            return false;
        }
        int polled;
        do {
            polled = poll(dropped -> {}, Integer.MAX_VALUE);
        } while (polled > 0);
        return unanswered() == 0;
    }
}
