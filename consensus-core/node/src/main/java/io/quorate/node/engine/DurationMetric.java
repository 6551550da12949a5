package io.quorate.node.engine;

import java.util.concurrent.atomic.AtomicLong;

/** A sum of durations and their number. The node's thread measures; any thread reads. */
final class DurationMetric {
    private static final long NONE = 0;

    private final AtomicLong count = new AtomicLong();
    private final AtomicLong totalNs = new AtomicLong();
    private long seenIndex = Long.MAX_VALUE;
    private long awaitedIndex = NONE;
    private long sinceNs;

    /** Adds a duration. */
    void add(final long ns) {
        totalNs.setRelease(totalNs.getPlain() + ns);
        count.setRelease(count.getPlain() + 1);
    }

    /**
     * Samples the time from an entry's arrival until it is done. Only one entry is tracked at a
     * time.
     */
    void follow(final long nowNs, final long arrivedIndex, final long doneIndex) {
        if (awaitedIndex == NONE && arrivedIndex > seenIndex) {
            awaitedIndex = arrivedIndex;
            sinceNs = nowNs;
        }
        if (arrivedIndex < awaitedIndex) {
            awaitedIndex = NONE;                         // the entry was truncated
        } else if (awaitedIndex != NONE && doneIndex >= awaitedIndex) {
            awaitedIndex = NONE;
            add(nowNs - sinceNs);
        }
        seenIndex = arrivedIndex;
    }

    /** Abandons the sampled entry, and samples none up to {@code arrivedIndex}. */
    void skipTo(final long arrivedIndex) {
        awaitedIndex = NONE;
        seenIndex = arrivedIndex;
    }

    long count() {
        return count.get();
    }

    long totalNs() {
        return totalNs.get();
    }
}
