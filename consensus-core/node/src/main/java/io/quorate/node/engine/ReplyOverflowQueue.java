package io.quorate.node.engine;

import java.util.concurrent.atomic.AtomicLong;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.OneToOneConcurrentArrayQueue;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The replies to one submitter that are too long for its ring. They lie one behind the other in a
 * chain of chunks on the heap, which grows as replies come. Chunks that were read are used again,
 * so a steady load allocates nothing.
 *
 * <p>The node's thread writes a reply here before it puts the answer into the ring, and the
 * submitter reads it after it has taken that answer. So the ring orders all access, and replies are
 * read in the order in which they were written.
 */
final class ReplyOverflowQueue {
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
     * Copies a reply in; returns false if too many bytes are still unread. For the node's thread.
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
