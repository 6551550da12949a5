package io.quorate.transport.tcp;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Lends buffers whose lengths are powers of two. A connection borrows one only while it has bytes
 * to deliver or to send, so an idle connection has none. For one thread.
 */
final class BufferPool {
    static final int LENGTH_MIN = 1 << 10;

    private static final int SPARE_BYTES_MAX = 32 << 20;
    private static final int SPARES_MIN = 2;             // of each length, however long unused

    private final List<ArrayDeque<Buffer>> spares = new ArrayList<>();       // by power of two
    private final int[] unused = new int[Integer.SIZE];  // the fewest spares since the last trim
    private int spareBytes;

    /** The unread or unsent bytes of a connection are those from {@code start} to {@code end}. */
    static final class Buffer {
        final UnsafeBuffer bytes;
        int start;
        int end;
        private final ByteBuffer forSockets;

        private Buffer(final int length) {
            forSockets = ByteBuffer.allocateDirect(length);
            bytes = new UnsafeBuffer(forSockets);
        }

        int size() {
            return end - start;
        }

        int capacity() {
            return bytes.capacity();
        }

        ByteBuffer content(final int length) {
            return forSockets.limit(start + length).position(start);
        }

        ByteBuffer room() {
            return forSockets.limit(capacity()).position(end);
        }
    }

    BufferPool() {
        for (int power = 0; power < Integer.SIZE; power++) {
            spares.add(new ArrayDeque<>());
        }
    }

    /**
     * Returns a buffer with the same content at its start, and at least that capacity.
     *
     * @param old is given back if it is too short; null for an empty one
     */
    Buffer resize(final Buffer old, final int capacity) {
        final Buffer next = old != null && old.capacity() >= capacity ? old : take(capacity);
        final int size = old == null ? 0 : old.size();
        if (size > 0 && (next != old || old.start > 0)) {
            next.bytes.putBytes(0, old.bytes, old.start, size);
        }
        if (old != null && next != old) {
            giveBack(old);
        }
        next.start = 0;
        next.end = size;
        return next;
    }

    private Buffer take(final int capacity) {
        final int length = BitUtil.findNextPositivePowerOfTwo(Math.max(LENGTH_MIN, capacity));
        final int power = Integer.numberOfTrailingZeros(length);
        final Buffer spare = spares.get(power).poll();
        unused[power] = Math.min(unused[power], spares.get(power).size());
        spareBytes -= spare == null ? 0 : length;
        return spare == null ? new Buffer(length) : spare;
    }

    void giveBack(final Buffer buffer) {
        if (spareBytes + buffer.capacity() <= SPARE_BYTES_MAX) {
            spareBytes += buffer.capacity();
            spares.get(Integer.numberOfTrailingZeros(buffer.capacity())).push(buffer);
        } else {
            BufferUtil.free(buffer.forSockets);  // the collector might not come for hours
        }
    }

    /** Frees some of the spares that were not needed since the last call. */
    void trim() {
        for (int power = 0; power < Integer.SIZE; power++) {
            for (int left = (unused[power] - SPARES_MIN + 7) / 8; left > 0; left--) {
                spareBytes -= 1 << power;
                BufferUtil.free(spares.get(power).removeLast().forSockets);
            }
            unused[power] = spares.get(power).size();
        }
    }

    /** Frees the buffers that were given back. */
    void clear() {
        for (final ArrayDeque<Buffer> ofLength : spares) {
            ofLength.forEach(buffer -> BufferUtil.free(buffer.forSockets));
            ofLength.clear();
        }
        Arrays.fill(unused, 0);
        spareBytes = 0;
    }
}
