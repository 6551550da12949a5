package io.quorate.node;

import io.quorate.Internal;
import io.quorate.node.local.LocalSubmitters;
import io.quorate.node.local.LongReplies;
import io.quorate.node.requests.RequestRecord;
import io.quorate.wire.ClientRequest;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.LangUtil;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.AtomicBuffer;
import org.agrona.concurrent.ControlledMessageHandler.Action;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RecordDescriptor;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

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
    private static final int MAX_RING_BYTES = 1 << 30;
    /** The ring takes replies of up to 1 KiB; fewer bytes if it would grow beyond this size. */
    private static final int USUAL_RING_BYTES = 32 << 20;
    private static final int RING_REPLY_MAX = 1024;
    private static final int RING_REPLY_MIN = 128;
    private static final int ANSWERS = 1;

    private final int number;
    private final LocalSubmitters submitters;
    private final ManyToOneRingBuffer commands;
    private final OneToOneRingBuffer answers;
    private final Runnable waker;               // wakes the node's thread; null if not needed
    private final int maxCommandLength;
    private final ControlledMessageHandler onAnswers = this::onAnswers;
    private final int ringReplyLength;          // longer replies are in longReplies
    private final LongReplies longReplies;
    private final Answer answer;
    private final long[] correlationIds;        // of unanswered commands, by slot
    private final boolean[] isTaken;
    private final int[] freeSlots;
    private final int[] charges;                // used by the node's thread: bytes, by slot
    private int free;
    private AnswerHandler handler;
    private int room;                           // how many more answers this poll may hand over
    private int handedOver;                     // bytes of the next record that were handed over
    private Throwable thrown;                   // by the handler
    private volatile boolean isClosed;

    @Internal
    public Submitter(final int number, final LocalSubmitters submitters,
            final ManyToOneRingBuffer commands,
            final IngressConfig config, final int window, final LongReplies longReplies) {
        this.number = number;
        this.longReplies = longReplies;
        answer = new Answer(longReplies);
        this.submitters = submitters;
        this.commands = commands;
        waker = submitters.waker();
        maxCommandLength = config.maxCommandLength();
        ringReplyLength = Math.min(config.replyCapacity(), ringReplyLengthOf(window));
        answers = new OneToOneRingBuffer(ring(window, ringReplyLength));
        correlationIds = new long[window];
        isTaken = new boolean[window];
        freeSlots = new int[window];
        charges = new int[window];
        for (int slot = window - 1; slot >= 0; slot--) {
            freeSlots[free++] = slot;
        }
    }

    private static int ringReplyLengthOf(final int window) {
        final int record = USUAL_RING_BYTES / 3 / Math.max(1, window) & -Long.BYTES;
        final int reply = record - RecordDescriptor.HEADER_LENGTH - Answer.lengthOf(0);
        return Math.max(RING_REPLY_MIN, Math.min(RING_REPLY_MAX, reply));
    }

    /**
     * Allocates room for a window of answers, for another window while the first is handed over,
     * and for the unused end of the ring.
     */
    private static AtomicBuffer ring(final int window, final int maxReplyLength) {
        final int record = RecordDescriptor.HEADER_LENGTH + Answer.lengthOf(maxReplyLength);
        final long bytes = Math.max(8L, 3L * window) * record;
        if (window < 1 || bytes > MAX_RING_BYTES) {
            throw new IllegalArgumentException("a window must be 1 or more, and its answers must"
                    + " fit into 1 GiB: " + window + " of up to " + maxReplyLength + " bytes");
        }
        final int capacity = (int) BitUtil.findNextPositivePowerOfTwo(bytes);
        return new UnsafeBuffer(BufferUtil.allocateDirectAligned(
                capacity + RingBufferDescriptor.TRAILER_LENGTH, BitUtil.CACHE_LINE_LENGTH));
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
        command.boundsCheck(offset, length);             // a later exception would block the ring
        final int at = claim(RequestRecord.HEAD_LENGTH, length);
        if (at < 0) {
            return refusal(length);
        }
        RequestRecord.writePlain(commands.buffer(), at, take(correlationId));
        commands.buffer().putBytes(at + RequestRecord.HEAD_LENGTH, command, offset, length);
        return commit(at);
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
        query.boundsCheck(offset, length);
        final int at = claim(RequestRecord.READ_HEAD_LENGTH, length);
        if (at < 0) {
            return refusal(length);
        }
        RequestRecord.writeRead(commands.buffer(), at, take(correlationId), level);
        commands.buffer().putBytes(at + RequestRecord.READ_HEAD_LENGTH, query, offset, length);
        return commit(at);
    }

    /**
     * Submits a client's request, such as a command of a session. Sender and body of the request
     * object itself are ignored.
     */
    public Outcome submit(final ClientRequest request, final DirectBuffer body, final int offset,
            final int length) {
        body.boundsCheck(offset, length);
        final int head = RequestRecord.headLength(request.kind());
        final int at = claim(head, RequestRecord.bodyLength(request.kind(), length));
        if (at < 0) {
            return refusal(length);
        }
        RequestRecord.write(commands.buffer(), at, take(request.correlation()), request);
        if (request.kind() != ClientRequest.OPEN_SESSION) {
            commands.buffer().putBytes(at + head, body, offset, length);
        }
        return commit(at);
    }

    private Outcome commit(final int at) {
        commands.commit(at);
        if (waker != null) {
            waker.run();
        }
        return Outcome.ACCEPTED;
    }

    /**
     * Claims room in the ring. Returns its offset, or less than 0 if there is none;
     * {@link #refusal} tells why.
     */
    private int claim(final int head, final int length) {
        return length > maxCommandLength || isOver() || free == 0 ? -1
                : commands.tryClaim(LocalSubmitters.typeOf(number), head + length);
    }

    private boolean isOver() {
        return isClosed || submitters.isStopped();
    }

    private Outcome refusal(final int length) {
        return length > maxCommandLength ? Outcome.TOO_LARGE
                : isOver() ? Outcome.STOPPED : Outcome.BACK_PRESSURED;
    }

    private int take(final long correlationId) {
        final int slot = freeSlots[--free];
        correlationIds[slot] = correlationId;
        isTaken[slot] = true;
        return slot;
    }

    /**
     * Hands over the answers that have come. Once the node has stopped, unanswered commands are
     * {@link Outcome#INDETERMINATE}.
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
     * Hands over the answers of a record. The limit may be reached in the middle of it; the next
     * poll continues there.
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
        freeSlots[free++] = slot;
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

    int number() {
        return number;
    }

    @Internal
    public boolean isClosed() {
        return isClosed;
    }

    /** Node's thread: notes the bytes of the command in that slot. */
    @Internal
    public void charge(final int slot, final int bytes) {
        charges[slot] = bytes;
    }

    /** Node's thread: returns the bytes of the command in that slot, which is answered. */
    @Internal
    public int discharge(final int slot) {
        final int bytes = charges[slot];
        charges[slot] = 0;
        return bytes;
    }

    /** Bytes of the longest reply that travels in the ring. */
    @Internal
    public int ringReplyLength() {
        return ringReplyLength;
    }

    /** Node's thread: copies a longer reply, before its answer; false if there is no room. */
    @Internal
    public boolean keepLong(final DirectBuffer reply, final int length) {
        return longReplies.write(reply, length);
    }

    /** Node's thread: bytes of the longest batch of answers. */
    @Internal
    public int maxBatchLength() {
        return answers.maxMsgLength();
    }

    /** Node's thread: adds a batch of answers. There is always room, as the window reserves it. */
    @Internal
    public void answer(final DirectBuffer batch, final int length) {
        if (!answers.write(ANSWERS, batch, 0, length)) {
            throw new IllegalStateException("no room for an answer that was promised it");
        }
    }
}
