package io.quorate.storage.segment;

import org.agrona.concurrent.UnsafeBuffer;

/**
 * Touches the pages of a new mapped segment ahead of the log. The first store to a mapped page
 * faults, which takes longer than writing the entries that fit into the page; so a background
 * thread does it. Adding 0 changes nothing, so the log can already write to the segment. Owned by
 * the segment pool's thread.
 */
final class PagePrefault {
    private static final int PAGE = 4 << 10;
    private static final int PAGES_AT_A_TIME = 256;

    private UnsafeBuffer memory = new UnsafeBuffer(0, 0);
    private int next;

    /** Starts pre-faulting a new segment's pages, and abandons the previous segment. */
    void begin(final OpenSegment segment) {
        if (segment.isStoredTo()) {
            memory = segment.memory();
            next = 0;
        }
    }

    /**
     * Touches some more pages.
     *
     * @return false if none are left
     */
    boolean work() {
        if (next >= memory.capacity()) {
            return false;
        }
        final int end = Math.min(memory.capacity(), next + PAGES_AT_A_TIME * PAGE);
        for (; next < end; next += PAGE) {
            memory.getAndAddInt(next, 0);
        }
        return true;
    }
}
