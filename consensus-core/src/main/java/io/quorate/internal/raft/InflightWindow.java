package io.quorate.internal.raft;

/**
 * Limits the messages and bytes with entries that are sent to one peer and not acknowledged yet.
 * Each message is known by the index of its last entry.
 */
final class InflightWindow {
    private final long[] lastIndexes;
    private final int[] sizes;
    private final int maxBytes;
    private long head;
    private long tail;
    private int bytes;

    /**
     * Creates an empty window.
     *
     * @param maxMessages a power of two
     * @param maxBytes    a larger message may still be sent if nothing else is in flight
     */
    InflightWindow(final int maxMessages, final int maxBytes) {
        lastIndexes = new long[maxMessages];
        sizes = new int[maxMessages];
        this.maxBytes = maxBytes;
    }

    boolean isEmpty() {
        return head == tail;
    }

    boolean isFull() {
        return tail - head == lastIndexes.length || bytes >= maxBytes;
    }

    void add(final long lastIndex, final int size) {
        final int slot = (int) tail++ & lastIndexes.length - 1;
        lastIndexes[slot] = lastIndex;
        sizes[slot] = size;
        bytes += size;
    }

    /** Removes the messages that the peer has; returns their bytes. */
    int free(final long agreedIndex) {
        final int before = bytes;
        while (head != tail && lastIndexes[(int) head & lastIndexes.length - 1] <= agreedIndex) {
            bytes -= sizes[(int) head++ & lastIndexes.length - 1];
        }
        return before - bytes;
    }

    void clear() {
        head = tail;
        bytes = 0;
    }
}
