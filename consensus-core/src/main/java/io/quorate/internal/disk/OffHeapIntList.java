package io.quorate.internal.disk;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A growing list of ints outside the heap, in chunks.
 * <pre>
 *   chunks   [ 65,536 ints ][ 65,536 ints ][ 65,536 ints, not all in use ]
 * </pre>
 * Growing adds at most one chunk. Copying a million positions into a larger array instead would
 * stop a node's thread for tens of milliseconds. No memory is allocated while the list stays below
 * its largest size so far. Not thread safe.
 */
final class OffHeapIntList {
    private static final int CHUNK_BITS = 16;
    static final int CHUNK = 1 << CHUNK_BITS;
    private static final int MASK = CHUNK - 1;
    private static final int SMALLEST = 64;

    private UnsafeBuffer[] chunks = new UnsafeBuffer[1];
    private int capacity;
    private int size;

    /** Creates an empty list with room for {@code expectedSize} values. */
    OffHeapIntList(final int expectedSize) {
        chunks[0] = allocate(Math.min(CHUNK,
                BitUtil.findNextPositivePowerOfTwo(Math.max(expectedSize, SMALLEST))));
        capacity = chunks[0].capacity() >> 2;
        while (capacity < expectedSize) {
            grow();
        }
    }

    int size() {
        return size;
    }

    int get(final int ordinal) {
        return chunks[ordinal >> CHUNK_BITS].getInt((ordinal & MASK) << 2);
    }

    void add(final int value) {
        add(value, 1);
    }

    /** Adds the same value {@code count} times. */
    void add(final int value, final int count) {
        int left = count;
        while (left > 0) {
            if (size == capacity) {
                grow();
            }
            final UnsafeBuffer chunk = chunks[size >> CHUNK_BITS];
            final int from = size & MASK;
            final int to = Math.min(from + left, chunk.capacity() >> 2);
            for (int i = from; i < to; i++) {
                chunk.putInt(i << 2, value);
            }
            size += to - from;
            left -= to - from;
        }
    }

    /** Keeps the first {@code newSize} values and drops the rest. */
    void truncateTo(final int newSize) {
        size = newSize;
    }

    /**
     * Searches a rising list for the last value that is at most {@code atMost}.
     *
     * @param from the position to start at; its value must be at most {@code atMost}
     * @return the position of the value found
     */
    int floor(final int from, final int atMost) {
        int low = from;
        int high = size - 1;
        while (low < high) {
            final int middle = (low + high + 1) >>> 1;
            if (get(middle) <= atMost) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** Adds one chunk. The first chunk doubles until it has full size. */
    private void grow() {
        if (capacity < CHUNK) {
            final UnsafeBuffer larger = allocate(2 * capacity);
            larger.putBytes(0, chunks[0], 0, capacity << 2);
            BufferUtil.free(chunks[0].byteBuffer());
            chunks[0] = larger;
            capacity *= 2;
            return;
        }
        final int count = capacity >> CHUNK_BITS;
        if (count == chunks.length) {
            chunks = Arrays.copyOf(chunks, 2 * count);
        }
        chunks[count] = allocate(CHUNK);
        capacity += CHUNK;
    }

    private static UnsafeBuffer allocate(final int count) {
        return new UnsafeBuffer(ByteBuffer.allocateDirect(count << 2));
    }

    void free() {
        for (int i = 0; i < chunks.length && chunks[i] != null; i++) {
            BufferUtil.free(chunks[i].byteBuffer());
            chunks[i] = null;
        }
    }
}
