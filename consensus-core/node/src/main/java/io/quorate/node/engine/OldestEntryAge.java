package io.quorate.node.engine;

/**
 * Tells the age of the oldest entry that waits, from two positions: the last entry that has arrived
 * and the last that is done. It notes the time of an arrival now and then, so the age is too low by
 * that interval at most.
 * <pre>
 *   marks      (120, 3 ms)     (180, 4 ms)    (260, 5 ms)
 *   positions  ───────────┼─────────┼──────────────┼─────
 *                               done = 150: the oldest that waits arrived by 4 ms
 * </pre>
 */
final class OldestEntryAge {
    private static final int MARKS = 64;                 // a power of two
    private static final int MARKS_PER_BOUND = 16;

    private final long[] upTo = new long[MARKS];
    private final long[] sinceNs = new long[MARKS];
    private final long spacingNs;
    private long head;
    private long tail;
    private long arrived;
    private long done;

    /** Creates one that tells ages up to a few times that limit; 0 turns it off. */
    OldestEntryAge(final long boundNs) {
        spacingNs = boundNs == 0 ? Long.MAX_VALUE : Math.max(1, boundNs / MARKS_PER_BOUND);
    }

    /** Records the index of the last entry that has arrived, and of the last that is done. */
    void update(final long nowNs, final long arrivedTo, final long doneTo) {
        if (arrivedTo < arrived) {
            head = tail;                       // truncated: the entries that replace them are new
        }
        while (head != tail && upTo[slot(head)] <= doneTo) {
            head++;
        }
        if (arrivedTo > doneTo && isToMark(nowNs, arrivedTo)) {
            upTo[slot(tail)] = arrivedTo;
            sinceNs[slot(tail)] = nowNs;
            tail++;
        }
        arrived = arrivedTo;
        done = doneTo;
    }

    private boolean isToMark(final long nowNs, final long arrivedTo) {
        if (head == tail) {
            return spacingNs != Long.MAX_VALUE;
        }
        final int newest = slot(tail - 1);
        return arrivedTo > upTo[newest] && tail - head < MARKS
                && nowNs - sinceNs[newest] >= spacingNs;
    }

    /** The age of the oldest entry that waits; 0 if none does. */
    long ageNs(final long nowNs) {
        return head == tail ? 0 : nowNs - sinceNs[slot(head)];
    }

    /** How many entries wait. */
    long size() {
        return Math.max(0, arrived - done);
    }

    private static int slot(final long mark) {
        return (int) mark & MARKS - 1;
    }
}
