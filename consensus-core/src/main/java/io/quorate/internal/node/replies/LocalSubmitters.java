package io.quorate.internal.node.replies;

import io.quorate.internal.node.replies.ReplyRing.ReplyOverflowQueue;
import io.quorate.node.IngressConfig;
import io.quorate.node.Outcome;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

/**
 * The submitters of this process: their common ring of requests, and a {@link ReplyRing} for each.
 * Consecutive replies to one submitter are joined into one record. The common ring is allocated for
 * the first submitter, since a member that serves clients over the network has none.
 *
 * <p><b>Answers have reserved space.</b> A submitter has a window of unanswered commands and a ring
 * with room for all their answers, reserved when a command is accepted. So the duty cycle never
 * waits for a slow submitter and drops no answer. When the node stops, the submitter itself reports
 * every command that is still in its window as {@code INDETERMINATE}. A command is
 * {@code COMMITTED} only if it was applied with the term in which this node appended it.
 *
 * <p>The ring takes replies of up to 1 KiB, and of down to 128 bytes where the window is very
 * large. Longer ones go to a chain of chunks on the heap that grows as they come
 * ({@code ReplyOverflowQueue}), up to a quarter of the heap for one submitter. Beyond that the
 * answer says in words that there was no room.
 */
public final class LocalSubmitters {
    private static final int SUBMITTERS_MAX = 1 << 16;
    private static final int PART_OF_HEAP = 4;
    private static final int BATCH_BYTES = 4 << 10;      // small enough for a cache
    /** Must fit into the smallest slot of a {@link ReplyRing}, which has 128 bytes. */
    private static final DirectBuffer NO_ROOM = new UnsafeBuffer(("there was no room for the reply"
            + " because too many long replies are unread: poll sooner, submit fewer at a time, or"
            + " raise -Xmx").getBytes(StandardCharsets.UTF_8));

    private final IngressConfig config;
    private final long unreadBytes;
    private final UnsafeBuffer batch = new UnsafeBuffer(
            BufferUtil.allocateDirectAligned(BATCH_BYTES, BitUtil.CACHE_LINE_LENGTH));
    private ReplyRing batchRing;
    private int batchLimit;
    private int batchLength;
    private volatile ManyToOneRingBuffer requests;
    private volatile ReplyRing[] rings = {};
    private volatile boolean isStopped;
    private volatile Busy busy;
    private Runnable waker;

    /**
     * The notice that the member waits for its state machine; each is a new object.
     *
     * @param submitter the number of the one whose query it runs, in that slot; else -1
     */
    public record Busy(boolean isLeader, int submitter, int slot) {
    }

    public LocalSubmitters(final IngressConfig config) {
        this(config, Runtime.getRuntime().maxMemory() / PART_OF_HEAP);
    }

    /** Creates them with a limit for the bytes of long replies that each may leave unread. */
    LocalSubmitters(final IngressConfig config, final long unreadBytes) {
        this.unreadBytes = unreadBytes;
        this.config = config;
    }

    /**
     * Sets the action that wakes the node after each submission. Call it before the first submitter
     * is made.
     */
    public synchronized void wakeBy(final Runnable next) {
        waker = next;
    }

    /** Returns the action that wakes the node's thread; null if none is needed. */
    public synchronized Runnable waker() {
        return waker;
    }

    /** Bytes of the longest body of a request. */
    public int maxCommandLength() {
        return config.maxCommandLength();
    }

    /** The ring of {@link RequestRingLayout}s; null until the first submitter is added. */
    public ManyToOneRingBuffer requests() {
        return requests;
    }

    /**
     * Adds a submitter with up to {@code window} unanswered requests. Any thread may call it.
     *
     * @param isAbandoned tells when the submitter is closed and fully answered, so that its number
     *     can be reused
     */
    public synchronized ReplyRing add(final int window, final BooleanSupplier isAbandoned) {
        if (requests == null) {
            requests = new ManyToOneRingBuffer(new UnsafeBuffer(BufferUtil.allocateDirectAligned(
                    config.ringBytes() + RingBufferDescriptor.TRAILER_LENGTH,
                    BitUtil.CACHE_LINE_LENGTH)));
        }
        final int number = freeNumber();
        final ReplyRing[] next = Arrays.copyOf(rings, Math.max(rings.length, number + 1));
        next[number] = new ReplyRing(number, window, config.replyCapacity(),
                new ReplyOverflowQueue(unreadBytes), isAbandoned);
        rings = next;
        return next[number];
    }

    private int freeNumber() {
        for (final ReplyRing ring : rings) {
            if (ring.isAbandoned.getAsBoolean()) {
                return ring.number;
            }
        }
        if (rings.length == SUBMITTERS_MAX) {
            throw new IllegalStateException("a node serves at most " + SUBMITTERS_MAX
                    + " submitters at a time; close those that are no longer used");
        }
        return rings.length;
    }

    /**
     * Adds a reply for a submitter. A long reply that finds no room is replaced by an error text.
     */
    void answer(final int submitter, final int slot, final OutgoingReply reply) {
        final ReplyRing to = rings[submitter];
        int length = reply.length;
        if (length > to.ringReplyLength) {
            length = to.longReplies.write(reply.body, length) ? -length : sayNoRoom(reply).length;
        }
        final int needed = ReplyRing.lengthOf(length);
        if (to != batchRing || batchLength + needed > batchLimit) {
            flush();
            batchRing = to;
            batchLimit = Math.min(BATCH_BYTES, to.records.maxMsgLength());
        }
        ReplyRing.write(batch, batchLength, slot, reply, length);
        batchLength += needed;
    }

    private static OutgoingReply sayNoRoom(final OutgoingReply reply) {
        return reply.outcome == Outcome.COMMITTED
                ? reply.set(Outcome.ANSWER_TOO_LONG, reply.index, NO_ROOM, NO_ROOM.capacity())
                : reply.set(reply.outcome == Outcome.ANSWERED ? Outcome.REFUSED : reply.outcome, 0,
                        NO_ROOM, NO_ROOM.capacity());
    }

    void onBusy(final boolean isLeader, final long requester, final long correlation) {
        busy = new Busy(isLeader, RequesterIds.isSubmitter(requester)
                ? RequesterIds.submitter(requester) : -1, (int) correlation);
    }

    /** Any thread: the newest such notice; null before the first. */
    public Busy busy() {
        return busy;
    }

    /** Sends the batched replies to their submitter. */
    void flush() {
        if (batchLength > 0) {
            batchRing.add(batch, batchLength);
            batchLength = 0;
        }
    }

    /**
     * Sends the last replies. After that each submitter treats its unanswered commands as
     * indeterminate.
     */
    public void stop() {
        flush();
        isStopped = true;
    }

    public boolean isStopped() {
        return isStopped;
    }

    /**
     * The layout of a request in the ring between the submitters and the node's thread.
     * <pre>
     *  0        4        8       12       16         24       32                 40
     *  +--------+--------+--------+--------+----------+--------+------------------+-------------
     *  |  slot  |  kind  | level  |        | session  |  seq   | firstOutstanding |  command ...
     *  +--------+--------+--------+--------+----------+--------+------------------+-------------
     * </pre>
     * The slot is the request's correlation within the node.
     */
    public static final class RequestRingLayout {
        /** Bytes before the body. */
        public static final int HEAD_LENGTH = 40;
        private static final int SLOT = 0;
        private static final int KIND = 4;
        private static final int LEVEL = 8;
        private static final int SESSION = 16;
        private static final int SEQ = 24;
        private static final int FIRST_OUTSTANDING = 32;

        private RequestRingLayout() {
        }

        /** Writes the head of a request without a session. */
        public static void write(final MutableDirectBuffer ring, final int at, final int slot,
                final int kind, final int level) {
            ring.putInt(at + SLOT, slot);
            ring.putInt(at + KIND, kind);
            ring.putInt(at + LEVEL, level);
            writeSession(ring, at, 0, 0, 0);
        }

        /** Adds the session to a head. */
        public static void writeSession(final MutableDirectBuffer ring, final int at,
                final long session, final long seq, final long firstOutstanding) {
            ring.putLong(at + SESSION, session);
            ring.putLong(at + SEQ, seq);
            ring.putLong(at + FIRST_OUTSTANDING, firstOutstanding);
        }

        /** Points {@code request} at a ring record, whose {@code type} names the submitter. */
        public static void read(final int type, final DirectBuffer ring, final int at,
                final int length, final IncomingRequest request) {
            request.requester = RequesterIds.ofSubmitter(type - 1);
            request.correlation = ring.getInt(at + SLOT);
            request.kind = ring.getInt(at + KIND);
            request.level = ring.getInt(at + LEVEL);
            request.session = ring.getLong(at + SESSION);
            request.seq = ring.getLong(at + SEQ);
            request.firstOutstanding = ring.getLong(at + FIRST_OUTSTANDING);
            request.body(ring, at + HEAD_LENGTH, length - HEAD_LENGTH);
        }

        /** The type of the records of the submitter with that number. Types begin at 1. */
        public static int typeOf(final int submitter) {
            return submitter + 1;
        }
    }
}
