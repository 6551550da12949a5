package io.quorate.kv;

import io.quorate.JvmFlags;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.UnsafeApi;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Values of any length outside the heap, each in a chain of blocks of one size.
 * <pre>
 *  0        4                          128
 *  +--------+--------------------------+
 *  |  next  |  a part of the value     |
 *  +--------+--------------------------+
 * </pre>
 * Any free block serves any value, so memory never fragments, and what a value takes follows from
 * its length alone. Pages are allocated as blocks are needed, and kept until {@link #close}.
 */
final class ValueBlocks {
    /** The chain of a value without bytes, and the end of the free blocks. */
    static final int NONE = -1;

    private static final int BLOCK_SHIFT = 7;
    private static final int PAGE_SHIFT = 11;            // a page has 2,048 blocks: 256 KiB
    private static final int PAGE_BYTES = 1 << PAGE_SHIFT + BLOCK_SHIFT;
    private static final int DATA = Integer.BYTES;
    private static final int DATA_BYTES = (1 << BLOCK_SHIFT) - DATA;

    private final boolean isCollected;
    private UnsafeBuffer[] pages = new UnsafeBuffer[1];
    private int pageCount;
    private int firstUnused;                             // no value has had a block from here on
    private int firstFree = NONE;

    /**
     * Creates an empty set of blocks.
     *
     * @param isCollected whether pages are direct buffers, which the garbage collector frees. If
     *     not, the JVM's limit for those does not apply, and the owner must {@link #close}
     */
    ValueBlocks(final boolean isCollected) {
        JvmFlags.requireCore(List.of());     // before the fields make buffers
        super();
        this.isCollected = isCollected;
    }

    /** The memory that a value of that length takes. */
    static long bytesFor(final int length) {
        return (long) blocksFor(length) << BLOCK_SHIFT;
    }

    private static int blocksFor(final int length) {
        return (length + DATA_BYTES - 1) / DATA_BYTES;
    }

    /** Copies a value into a new chain, and returns its first block. */
    int store(final DirectBuffer value, final int offset, final int length) {
        int first = NONE;
        int last = NONE;
        for (int done = 0; done < length; done += DATA_BYTES) {
            final int block = allocate();
            page(block).putBytes(at(block) + DATA, value, offset + done, part(length, done));
            if (last == NONE) {
                first = block;
            } else {
                link(last, block);
            }
            last = block;
        }
        return first;
    }

    /** Whether values of these lengths take the same number of blocks. */
    static boolean takeAsMuch(final int length, final int otherLength) {
        return blocksFor(length) == blocksFor(otherLength);
    }

    /**
     * Overwrites the chain at {@code first} with a value that
     * {@linkplain #takeAsMuch needs the same number of blocks}.
     */
    void overwrite(final int first, final DirectBuffer value, final int offset, final int length) {
        int block = first;
        for (int done = 0; done < length; done += DATA_BYTES) {
            final UnsafeBuffer page = page(block);
            final int at = at(block);
            block = page.getInt(at);
            page.putBytes(at + DATA, value, offset + done, part(length, done));
        }
    }

    /** Copies a value out of its chain. */
    void copy(final int first, final int length, final MutableDirectBuffer target,
            final int offset) {
        int block = first;
        for (int done = 0; done < length; done += DATA_BYTES) {
            target.putBytes(offset + done, page(block), at(block) + DATA, part(length, done));
            block = next(block);
        }
    }

    /** Whether the stored value at {@code first} equals {@code length} bytes of another buffer. */
    boolean isEqual(final int first, final int length, final DirectBuffer other, final int offset) {
        int block = first;
        for (int done = 0; done < length; done += DATA_BYTES) {
            final UnsafeBuffer page = page(block);
            for (int i = part(length, done) - 1; i >= 0; i--) {
                if (page.getByte(at(block) + DATA + i) != other.getByte(offset + done + i)) {
                    return false;
                }
            }
            block = next(block);
        }
        return true;
    }

    /** Frees the chain of a value of that length. The next value gets its blocks. */
    void free(final int first, final int length) {
        if (length > 0) {
            int last = first;
            for (int left = blocksFor(length) - 1; left > 0; left--) {
                last = next(last);
            }
            link(last, firstFree);
            firstFree = first;
        }
    }

    /** Frees all chains, and keeps the pages. */
    void clear() {
        firstUnused = 0;
        firstFree = NONE;
    }

    /** The memory of all pages. */
    long allocatedBytes() {
        return (long) pageCount * PAGE_BYTES;
    }

    /** Gives the pages back to the operating system. Only for pages that are not collected. */
    void close() {
        clear();
        while (pageCount > 0) {
            UnsafeApi.freeMemory(pages[--pageCount].addressOffset());
            pages[pageCount] = null;
        }
    }

    private int allocate() {
        if (firstFree != NONE) {
            final int block = firstFree;
            firstFree = next(block);
            return block;
        }
        if (firstUnused >>> PAGE_SHIFT == pageCount) {
            addPage();
        }
        return firstUnused++;
    }

    private void addPage() {
        if (pageCount == pages.length) {
            pages = Arrays.copyOf(pages, 2 * pageCount);
        }
        pages[pageCount] = isCollected ? new UnsafeBuffer(ByteBuffer.allocateDirect(PAGE_BYTES))
                : new UnsafeBuffer(UnsafeApi.allocateMemory(PAGE_BYTES), PAGE_BYTES);
        pageCount++;
    }

    private static int part(final int length, final int done) {
        return Math.min(DATA_BYTES, length - done);
    }

    private int next(final int block) {
        return page(block).getInt(at(block));
    }

    private void link(final int block, final int next) {
        page(block).putInt(at(block), next);
    }

    private UnsafeBuffer page(final int block) {
        return pages[block >>> PAGE_SHIFT];
    }

    private static int at(final int block) {
        return (block & (1 << PAGE_SHIFT) - 1) << BLOCK_SHIFT;
    }
}
