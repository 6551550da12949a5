package io.quorate.kv;

import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Keys and values off the heap: slots of one size, found by open addressing with linear probes.
 * <pre>
 *  0                 8        12
 *  +-----------------+--------+-------------------------+
 *  |      mark       | valLen |  key ...  value ...     |   mark: keyLen << 32 | hash
 *  +-----------------+--------+-------------------------+         0 if the slot is empty
 * </pre>
 * Slots lie in pages of 64 KiB, which are allocated when first written. While a {@link
 * KeyValueSnapshot} is open, a page is copied before its first write: the snapshot stays as it was.
 */
final class OffHeapHashTable {
    static final int HEAD = 12;
    private static final int PAGE_BYTES = 64 << 10;
    private static final int MARK = 0;          // key length and hash as one number
    private static final int VALUE_LENGTH = 8;

    private final int slotBytes;
    private final int slotShift;                // slotBytes is 1 << slotShift: shifts are fast
    private final int pageShift;                // a page has 1 << pageShift slots
    private final int mask;
    private final int maxEntries;
    private final UnsafeBuffer[] pages;
    private final UnsafeBuffer[] spares;        // pages that a view no longer needs
    private final boolean[] isShared;           // whether an open view sees the very page
    private UnsafeBuffer[] frozen;              // what an open view sees; null while there is none
    private int spare;
    private int size;
    private long bytes;

    OffHeapHashTable(final int maxEntries, final int slotBytes) {
        this.maxEntries = maxEntries;
        this.slotBytes = slotBytes;
        slotShift = Integer.numberOfTrailingZeros(slotBytes);
        pageShift = Integer.numberOfTrailingZeros(PAGE_BYTES) - slotShift;
        final int slots = Math.max(1 << pageShift,
                BitUtil.findNextPositivePowerOfTwo(maxEntries + maxEntries / 3 + 1));
        mask = slots - 1;
        pages = new UnsafeBuffer[slots >>> pageShift];
        spares = new UnsafeBuffer[2 * pages.length];
        isShared = new boolean[pages.length];
    }

    // ---- to be asked ----------------------------------------------------------------------------

    /**
     * Returns the key's slot. If the key is absent, returns {@code -1 - slot} for the empty slot
     * where it would go.
     */
    int find(final DirectBuffer key, final int offset, final int length) {
        final long mark = mark(key, offset, length);
        int slot = (int) mark & mask;
        long found = mark(slot);
        while (found != 0) {
            if (found == mark && equals(page(slot), at(slot) + HEAD, key, offset, length)) {
                return slot;
            }
            slot = slot + 1 & mask;
            found = mark(slot);
        }
        return -1 - slot;
    }

    /** Returns the key's fingerprint, which is compared first to tell most keys apart quickly. */
    private static long mark(final DirectBuffer key, final int offset, final int length) {
        long hash = length;
        int at = 0;
        for (; at + Long.BYTES <= length; at += Long.BYTES) {
            hash = mixed(hash ^ key.getLong(offset + at));
        }
        if (at < length) {
            hash = mixed(hash ^ rest(key, offset + at, length - at));
        }
        return (long) length << Integer.SIZE | (hash ^ hash >>> Integer.SIZE) & 0xFFFF_FFFFL;
    }

    private static long mixed(final long bits) {
        final long product = bits * 0x9E37_79B9_7F4A_7C15L;
        return product ^ product >>> 29;
    }

    /** Packs the last 1 to 7 bytes of a key into a long, for hashing. The reads may overlap. */
    private static long rest(final DirectBuffer buffer, final int at, final int length) {
        if (length >= Integer.BYTES) {
            return (long) buffer.getInt(at + length - Integer.BYTES) << Integer.SIZE
                    | buffer.getInt(at) & 0xFFFF_FFFFL;
        }
        return (buffer.getByte(at) & 0xFFL) << 16 | (buffer.getByte(at + length / 2) & 0xFFL) << 8
                | buffer.getByte(at + length - 1) & 0xFFL;
    }

    private static boolean equals(final DirectBuffer a, final int aAt, final DirectBuffer b,
            final int bAt, final int length) {
        int i = 0;
        for (; i + Long.BYTES <= length; i += Long.BYTES) {
            if (a.getLong(aAt + i) != b.getLong(bAt + i)) {
                return false;
            }
        }
        return i == length || rest(a, aAt + i, length - i) == rest(b, bAt + i, length - i);
    }

    boolean valueEquals(final int slot, final DirectBuffer value, final int offset,
            final int length) {
        return valueLength(slot) == length
                && equals(page(slot), at(slot) + HEAD + keyLength(slot), value, offset, length);
    }

    int valueLength(final int slot) {
        return page(slot).getInt(at(slot) + VALUE_LENGTH);
    }

    void copyValue(final int slot, final MutableDirectBuffer target, final int offset,
            final int length) {
        target.putBytes(offset, page(slot), at(slot) + HEAD + keyLength(slot), length);
    }

    private int keyLength(final int slot) {
        return keyLength(page(slot), at(slot));
    }

    int size() {
        return size;
    }

    /** Returns the bytes of all pages allocated so far. */
    long bytes() {
        return bytes;
    }

    boolean isFull() {
        return size >= maxEntries;
    }

    boolean fits(final int keyLength, final int valueLength) {
        return keyLength > 0 && (long) keyLength + valueLength <= slotBytes - HEAD;
    }

    // ---- to be changed --------------------------------------------------------------------------

    /** Fills an empty slot that {@link #find} named. */
    void insert(final int slot, final DirectBuffer source, final int keyOffset,
            final int keyLength, final int valueLength) {
        final UnsafeBuffer page = writable(slot);
        final int at = at(slot);
        page.putLong(at + MARK, mark(source, keyOffset, keyLength));
        page.putInt(at + VALUE_LENGTH, valueLength);
        page.putBytes(at + HEAD, source, keyOffset, keyLength + valueLength);
        size++;
    }

    void setValue(final int slot, final DirectBuffer source, final int offset,
            final int length) {
        final UnsafeBuffer page = writable(slot);
        page.putInt(at(slot) + VALUE_LENGTH, length);
        page.putBytes(at(slot) + HEAD + keyLength(slot), source, offset, length);
    }

    /** Empties a slot, and shifts later entries back so that linear probing still finds them. */
    void remove(final int slot) {
        int gap = slot;
        int next = slot + 1 & mask;
        for (long mark = mark(next); mark != 0; mark = mark(next)) {
            final int home = (int) mark & mask;
            if ((next - home & mask) >= (next - gap & mask)) {
                writable(gap).putBytes(at(gap), page(next), at(next), slotBytes);
                gap = next;
            }
            next = next + 1 & mask;
        }
        writable(gap).putLong(at(gap) + MARK, 0);
        size--;
    }

    // ---- pages ----------------------------------------------------------------------------------

    private long mark(final int slot) {
        final UnsafeBuffer page = page(slot);
        return page == null ? 0 : page.getLong(at(slot) + MARK);
    }

    private UnsafeBuffer page(final int slot) {
        return pages[slot >>> pageShift];
    }

    private int at(final int slot) {
        return (slot & (1 << pageShift) - 1) << slotShift;
    }

    /** Returns the slot's page for writing, copying it first if a snapshot view shares it. */
    private UnsafeBuffer writable(final int slot) {
        final int index = slot >>> pageShift;
        final UnsafeBuffer page = pages[index];
        if (page == null) {
            pages[index] = spare > 0 ? cleared(spares[--spare]) : newPage();
        } else if (isShared[index]) {
            isShared[index] = false;
            pages[index] = spare > 0 ? spares[--spare] : newPage();
            pages[index].putBytes(0, page, 0, page.capacity());
        }
        return pages[index];
    }

    private UnsafeBuffer newPage() {
        bytes += PAGE_BYTES;
        return new UnsafeBuffer(
                BufferUtil.allocateDirectAligned(PAGE_BYTES, BitUtil.CACHE_LINE_LENGTH));
    }

    private static UnsafeBuffer cleared(final UnsafeBuffer page) {
        page.setMemory(0, page.capacity(), (byte) 0);
        return page;
    }

    // ---- for a snapshot -------------------------------------------------------------------------

    /**
     * Returns the current pages, which stay unchanged until {@link #thaw}. Only one view may be
     * open.
     */
    UnsafeBuffer[] freeze() {
        if (frozen != null) {
            throw new IllegalStateException("a view of this store is already open; close it first");
        }
        frozen = pages.clone();
        for (int i = 0; i < pages.length; i++) {
            isShared[i] = pages[i] != null;
        }
        return frozen;
    }

    /** Ends the snapshot's view, and keeps the copied pages for the next one. */
    void thaw() {
        for (int i = 0; i < pages.length; i++) {
            if (frozen[i] != null && !isShared[i]) {
                spares[spare++] = frozen[i];
            }
            isShared[i] = false;
        }
        frozen = null;
    }

    void clear() {
        for (int i = 0; i < pages.length; i++) {
            if (pages[i] != null && !isShared[i]) {
                spares[spare++] = pages[i];
            }
            isShared[i] = false;
            pages[i] = null;
        }
        size = 0;
    }

    int slotBytes() {
        return slotBytes;
    }

    /** Returns the length of key plus value in the slot at offset {@code at}; 0 if it is empty. */
    static int contentLength(final DirectBuffer page, final int at) {
        final int keyLength = keyLength(page, at);
        return keyLength == 0 ? 0 : keyLength + page.getInt(at + VALUE_LENGTH);
    }

    static int keyLength(final DirectBuffer page, final int at) {
        return (int) (page.getLong(at + MARK) >>> Integer.SIZE);
    }
}
