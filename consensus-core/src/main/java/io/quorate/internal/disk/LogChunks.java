package io.quorate.internal.disk;

import java.util.ArrayList;
import java.util.List;

/**
 * The chunks of one log, oldest first. Each begins with the entry after the last one of the
 * chunk before. There is always at least one once the first was added. Owned by the log's thread.
 */
public class LogChunks<S extends LogChunk> {
    private final List<S> list = new ArrayList<>();

    /** The number of chunks. */
    public int size() {
        return list.size();
    }

    /** The chunk at a place; 0 is the oldest. */
    public S get(final int place) {
        return list.get(place);
    }

    /** The oldest chunk. */
    public S first() {
        return list.get(0);
    }

    /** The newest chunk. */
    public S last() {
        return list.getLast();
    }

    /** Adds a chunk as the newest. */
    public void add(final S chunk) {
        list.add(chunk);
    }

    /** Removes and returns the oldest chunk. */
    public S removeFirst() {
        return list.remove(0);
    }

    /** Removes and returns the newest chunk. */
    public S removeLast() {
        return list.removeLast();
    }

    /** Finds the chunk that holds an entry; the log must hold that entry. */
    public S holding(final long index) {
        int low = 0;
        int high = list.size() - 1;
        if (index >= list.get(high).base()) {
            return list.get(high);           // most reads go to the newest chunk
        }
        while (low < high) {
            final int middle = (low + high + 1) >>> 1;
            if (list.get(middle).base() <= index) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return list.get(low);
    }
}
