package io.quorate.internal.raft;

import java.util.Arrays;

/**
 * The term of every log entry, kept in memory. As a log has few terms, only the first index of each
 * is stored.
 * <pre>
 *   index   1  2  3  4  5  6  7  8
 *   term    1  1  1  4  4  5  5  5      stored: (1, 1) (4, 4) (6, 5)
 * </pre>
 */
final class EntryTerms {
    private long[] starts = new long[16];
    private long[] terms = new long[16];
    private int size;

    /**
     * Creates the terms of an empty log that follows an entry of that index and term (0, 0 if new).
     */
    EntryTerms(final long beforeIndex, final long beforeTerm) {
        push(beforeIndex, beforeTerm);
    }

    /**
     * Records the term of a new entry. An entry that is not recorded has the term of the entry
     * before it.
     */
    void append(final long index, final long term) {
        if (term != terms[size - 1]) {
            push(index, term);
        }
    }

    /** Removes the entry at {@code index} and all after it. */
    void truncateFrom(final long index) {
        while (size > 1 && starts[size - 1] >= index) {
            size--;
        }
    }

    /**
     * Removes all entries. The log then starts after the entry with {@code index} and {@code term}.
     */
    void resetTo(final long index, final long term) {
        size = 0;
        push(index, term);
    }

    /** The term of an entry in the log, or of the one just before the first. */
    long termAt(final long index) {
        return terms[runOf(index)];
    }

    /** The last index, up to {@code index}, whose term is at most {@code term}. */
    long newestAtMost(final long index, final long term) {
        if (terms[0] > term) {
            return starts[0];                     // all entries are newer
        }
        long newest = index;
        for (int run = runOf(index); terms[run] > term; run--) {
            newest = starts[run] - 1;
        }
        return newest;
    }

    private int runOf(final long index) {
        int run = size - 1;                       // nearly every call is about the newest term
        if (starts[run] > index) {
            run = Arrays.binarySearch(starts, 0, size, index);
            run = run >= 0 ? run : -run - 2;
        }
        return run;
    }

    private void push(final long index, final long term) {
        if (size == starts.length) {
            starts = Arrays.copyOf(starts, size * 2);
            terms = Arrays.copyOf(terms, size * 2);
        }
        starts[size] = index;
        terms[size] = term;
        size++;
    }
}
