package io.quorate.internal.node.replies;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.OneToOneConcurrentArrayQueue;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RecordDescriptor;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

/**
 * The replies to one submitter, between the node's thread and the submitter's. There is room for
 * the replies to a whole window, so the node never waits. A record of the ring holds several:
 * <pre>
 *  0        4          8         12            16               24
 *  +--------+----------+---------+-------------+----------------+----------------------------+
 *  |  slot  | leaderId | outcome | replyLength |     index      | the state machine's reply  |
 *  +--------+----------+---------+-------------+----------------+----------------------------+
 * </pre>
 * A negative {@code replyLength} stands for a reply of as many bytes in {@link ReplyOverflowQueue}.
 */
public final class ReplyRing {
    public static final int SLOT = 0;
    public static final int LEADER_ID = 4;
    public static final int OUTCOME = 8;
    public static final int INDEX = 16;
    private static final int REPLY_LENGTH = 12;
    private static final int REPLY = 24;
    private static final int MAX_RING_BYTES = 1 << 30;
    /** The ring takes replies of up to 1 KiB; fewer bytes if it would grow beyond this size. */
    private static final int USUAL_RING_BYTES = 32 << 20;
    private static final int RING_REPLY_MAX = 1024;
    private static final int RING_REPLY_MIN = 128;
    private static final int RECORD_TYPE = 1;

    /** The number of its submitter. */
    public final int number;
    /** Read by the submitter. */
    public final OneToOneRingBuffer records;
    final int ringReplyLength;                   // longer replies are in longReplies
    final ReplyOverflowQueue longReplies;
    final BooleanSupplier isAbandoned;

    ReplyRing(final int number, final int window, final int replyCapacity,
            final ReplyOverflowQueue longReplies, final BooleanSupplier isAbandoned) {
        this.number = number;
        this.longReplies = longReplies;
        this.isAbandoned = isAbandoned;
        final int record = USUAL_RING_BYTES / 3 / Math.max(1, window) & -Long.BYTES;
        final int reply = record - RecordDescriptor.HEADER_LENGTH - lengthOf(0);
        ringReplyLength =
                Math.min(replyCapacity, Math.max(RING_REPLY_MIN, Math.min(RING_REPLY_MAX, reply)));
        records = new OneToOneRingBuffer(allocate(window, ringReplyLength));
    }

    /**
     * Allocates a ring for three windows of replies: one being written, one being read, and one for
     * padding at the ring's end.
     */
    private static UnsafeBuffer allocate(final int window, final int maxReplyLength) {
        final int record = RecordDescriptor.HEADER_LENGTH + lengthOf(maxReplyLength);
        final long bytes = Math.max(8L, 3L * window) * record;
        if (window < 1 || bytes > MAX_RING_BYTES) {
            throw new IllegalArgumentException("a window must be 1 or more, and its replies must"
                    + " fit into 1 GiB: " + window + " of up to " + maxReplyLength + " bytes");
        }
        final int capacity = (int) BitUtil.findNextPositivePowerOfTwo(bytes);
        return new UnsafeBuffer(BufferUtil.allocateDirectAligned(
                capacity + RingBufferDescriptor.TRAILER_LENGTH, BitUtil.CACHE_LINE_LENGTH));
    }

    /** Bytes that a reply takes in the ring. */
    static int lengthOf(final int replyLength) {
        return BitUtil.align(REPLY + Math.max(0, replyLength), Long.BYTES);
    }

    static void write(final MutableDirectBuffer target, final int at, final int slot,
            final OutgoingReply reply, final int replyLength) {
        target.putInt(at + SLOT, slot);
        target.putInt(at + LEADER_ID, reply.leaderId);
        target.putInt(at + OUTCOME, reply.outcome.code());
        target.putInt(at + REPLY_LENGTH, replyLength);
        target.putLong(at + INDEX, reply.index);
        if (replyLength > 0) {
            target.putBytes(at + REPLY, reply.body, 0, replyLength);
        }
    }

    /** Node's thread: adds a record. There is always room, as the window reserves it. */
    void add(final DirectBuffer replies, final int length) {
        if (!records.write(RECORD_TYPE, replies, 0, length)) {
            throw new IllegalStateException("no room for an answer that was promised it");
        }
    }

    /**
     * Points {@code view} at a reply's bytes; returns the next reply's offset. Submitter's thread
     * only.
     */
    public int wrapBytes(final DirectBuffer record, final int at, final UnsafeBuffer view) {
        final int length = record.getInt(at + REPLY_LENGTH);
        if (length < 0) {
            longReplies.read(view, -length);
        } else if (length > 0 || view.capacity() > 0) {
            view.wrap(record, at + REPLY, length);
        }
        return at + lengthOf(length);
    }

    /**
     * The replies to one submitter that are too long for its ring. They lie one behind the other in
     * a chain of chunks on the heap, which grows as replies come. Chunks that were read are used
     * again, so a steady load allocates nothing.
     *
     * <p>The node's thread writes a reply here before it puts the answer into the ring, and the
     * submitter reads it after it has taken that answer. So the ring orders all access, and replies
     * are read in the order in which they were written.
     */
    static final class ReplyOverflowQueue {
        private static final int CHUNK_BYTES = 64 << 10;     // or what one reply needs
        private static final int SPARE_CHUNKS = 64;

        private final long limitBytes;
        private final AtomicLong usedBytes = new AtomicLong();
        private final OneToOneConcurrentArrayQueue<Chunk> spares =
                new OneToOneConcurrentArrayQueue<>(SPARE_CHUNKS);
        private Chunk written = new Chunk(0);                // these two are the node's thread's
        private int writeOffset;
        private Chunk read = written;                        // these two are the submitter's
        private int readOffset;

        private static final class Chunk {
            private final UnsafeBuffer bytes;
            private Chunk next;

            Chunk(final int capacity) {
                bytes = new UnsafeBuffer(new byte[capacity]);
            }

            boolean holds(final int offset, final int length) {
                return length <= bytes.capacity() - offset;
            }
        }

        ReplyOverflowQueue(final long limitBytes) {
            this.limitBytes = limitBytes;
        }

        /**
         * Copies a reply in; returns false if too many bytes are still unread. For the node's
         * thread.
         */
        boolean write(final DirectBuffer reply, final int length) {
            if (!written.holds(writeOffset, length)) {
                if (usedBytes.get() >= limitBytes) {
                    return false;
                }
                written.next = chunkFor(length);
                written = written.next;
                writeOffset = 0;
                usedBytes.addAndGet(written.bytes.capacity());
            }
            written.bytes.putBytes(writeOffset, reply, 0, length);
            writeOffset += BitUtil.align(length, Long.BYTES);
            return true;
        }

        /** A chunk for that many bytes; a spare one that is too short is discarded. */
        private Chunk chunkFor(final int length) {
            final Chunk spare = spares.poll();
            return spare != null && spare.holds(0, length) ? spare
                    : new Chunk(BitUtil.align(length, CHUNK_BYTES));
        }

        /** Submitter's thread: wraps the next reply. It stays valid until the next call. */
        void read(final UnsafeBuffer view, final int length) {
            if (!read.holds(readOffset, length)) {
                final Chunk done = read;
                read = done.next;
                readOffset = 0;
                done.next = null;
                usedBytes.addAndGet(-done.bytes.capacity());
                spares.offer(done);                          // or it is left to the collector
            }
            view.wrap(read.bytes, readOffset, length);
            readOffset += BitUtil.align(length, Long.BYTES);
        }
    }
}
