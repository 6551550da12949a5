package io.quorate.internal.sessions;

import java.util.Arrays;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Keeps the replies that a client may ask for again, off the heap. Each session has a chain of
 * them, in the order of their sequence numbers, in blocks of 64 bytes.
 * <pre>
 *  0        4        8                16               24       28       32               64
 *  +--------+--------+----------------+----------------+--------+--------+----------------+
 *  |  next  |  more  |      seq       |     index      | length |        | first 32 bytes |
 *  +--------+--------+----------------+----------------+--------+--------+----------------+
 *  |   0    |  more  |  the next 56 bytes ...                                             |
 *  +--------+--------+--------------------------------------------------------------------+
 * </pre>
 * {@code next} is the session's next reply, {@code more} the block with the rest of this one.
 * Blocks are allocated in pages of 1 MiB, which are never freed: in a steady state nothing is
 * allocated.
 *
 * <p>A reply is <em>long</em> if it needs more than one block. The caller frees long replies as
 * soon as their client has them, so {@link #longBytes} is the same before and after a snapshot.
 */
final class CachedReplies {
    static final int NONE = 0;
    private static final int BLOCK = 64;
    private static final int BLOCKS_PER_PAGE = 1 << 14;
    private static final int NEXT = 0;
    private static final int MORE = 4;
    private static final int SEQ = 8;
    private static final int INDEX = 16;
    private static final int LENGTH = 24;
    private static final int DATA = 32;
    private static final int MORE_DATA = 8;

    private UnsafeBuffer[] pages = {};
    private int[] heads;                 // by the session's slot in the registry
    private int[] tails;
    private long longBytes;
    private int free = NONE;
    private int used = 1;                // the number of blocks ever used; block 0 stands for none

    CachedReplies(final int capacity) {
        heads = new int[capacity];
        tails = new int[capacity];
    }

    private UnsafeBuffer page(final int block) {
        return pages[block / BLOCKS_PER_PAGE];
    }

    private static int at(final int block) {
        return block % BLOCKS_PER_PAGE * BLOCK;
    }

    /** Takes a free block and clears its links. */
    private int newBlock() {
        final int block = free == NONE ? used++ : free;
        if (block == free) {
            free = getInt(block, NEXT);
        } else if (block / BLOCKS_PER_PAGE == pages.length) {
            pages = Arrays.copyOf(pages, pages.length + 1);
            pages[pages.length - 1] = new UnsafeBuffer(
                    BufferUtil.allocateDirectAligned(BLOCKS_PER_PAGE * BLOCK, BLOCK));
        }
        page(block).putLong(at(block) + NEXT, 0);
        return block;
    }

    /**
     * Returns a block for a new reply. It reuses the session's oldest reply if that reply's
     * sequence number is less than {@code below}, and otherwise takes a free block.
     */
    private int blockOf(final int slot, final long below) {
        final int head = heads[slot];
        if (head == NONE || seq(head) >= below) {
            return newBlock();
        }
        final UnsafeBuffer page = page(head);
        final int at = at(head);
        heads[slot] = page.getInt(at + NEXT);
        page.putLong(at + NEXT, 0);
        return head;
    }

    private int getInt(final int block, final int field) {
        return page(block).getInt(at(block) + field);
    }

    private void putInt(final int block, final int field, final int value) {
        page(block).putInt(at(block) + field, value);
    }

    // ---- chains ---------------------------------------------------------------------------------

    /** Makes room for that many sessions. */
    void ensureCapacity(final int capacity) {
        if (capacity > heads.length) {
            heads = Arrays.copyOf(heads, capacity);
            tails = Arrays.copyOf(tails, capacity);
        }
    }

    /**
     * Caches the session's newest reply.
     *
     * @param settled the client has received all replies below that number, so they may be
     *                overwritten
     */
    void append(final int slot, final long seq, final long settled, final long index,
            final DirectBuffer reply, final int offset, final int length) {
        final int block = blockOf(slot, settled);
        final UnsafeBuffer page = page(block);
        final int at = at(block);
        page.putLong(at + SEQ, seq);
        page.putLong(at + INDEX, index);
        page.putInt(at + LENGTH, length);
        if (length > 0) {
            copyIn(block, reply, offset, length);
            longBytes += isLong(length) ? length : 0;
        }
        if (heads[slot] == NONE) {
            heads[slot] = block;
        } else {
            putInt(tails[slot], NEXT, block);
        }
        tails[slot] = block;
    }

    private void copyIn(final int first, final DirectBuffer reply, final int offset,
            final int length) {
        int block = first;
        int done = Math.min(BLOCK - DATA, length);
        page(block).putBytes(at(block) + DATA, reply, offset, done);
        while (done < length) {
            final int more = newBlock();
            putInt(block, MORE, more);
            block = more;
            final int part = Math.min(BLOCK - MORE_DATA, length - done);
            page(block).putBytes(at(block) + MORE_DATA, reply, offset + done, part);
            done += part;
        }
    }

    /** Frees the session's replies below a sequence number. */
    void freeBelow(final int slot, final long seq) {
        while (heads[slot] != NONE && seq(heads[slot]) < seq) {
            final int next = getInt(heads[slot], NEXT);
            final int length = length(heads[slot]);
            longBytes -= isLong(length) ? length : 0;
            release(heads[slot]);
            heads[slot] = next;
        }
    }

    private void release(final int first) {
        int block = first;
        while (block != NONE) {
            final int more = getInt(block, MORE);
            putInt(block, NEXT, free);
            free = block;
            block = more;
        }
    }

    /** Returns the first block of the session's reply with number {@code seq}, or {@link #NONE}. */
    int find(final int slot, final long seq) {
        final int block = firstFrom(slot, seq);
        return block != NONE && seq(block) == seq ? block : NONE;
    }

    /**
     * Returns the first block of the session's first reply with number {@code seq} or higher, or
     * {@link #NONE}.
     */
    int firstFrom(final int slot, final long seq) {
        int block = heads[slot];
        while (block != NONE && seq(block) < seq) {
            block = getInt(block, NEXT);
        }
        return block;
    }

    /** Returns the first block of the reply that was just appended to the session. */
    int newest(final int slot) {
        return tails[slot];
    }

    // ---- one answer -----------------------------------------------------------------------------

    int next(final int answer) {
        return getInt(answer, NEXT);
    }

    long seq(final int answer) {
        return page(answer).getLong(at(answer) + SEQ);
    }

    long index(final int answer) {
        return page(answer).getLong(at(answer) + INDEX);
    }

    int length(final int answer) {
        return getInt(answer, LENGTH);
    }

    void copyTo(final int answer, final MutableDirectBuffer target, final int offset) {
        final int length = length(answer);
        int block = answer;
        int from = DATA;
        int done = 0;
        while (done < length) {
            final int part = Math.min(BLOCK - from, length - done);
            target.putBytes(offset + done, page(block), at(block) + from, part);
            done += part;
            block = getInt(block, MORE);
            from = MORE_DATA;
        }
    }

    static boolean isLong(final int length) {
        return length > BLOCK - DATA;
    }

    /** The sum of the lengths of the long replies. */
    long longBytes() {
        return longBytes;
    }

    /** The memory used, in bytes. */
    long bytes() {
        return (long) pages.length * BLOCKS_PER_PAGE * BLOCK + 8L * heads.length;
    }
}
