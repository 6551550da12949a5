package io.quorate.internal.sim.disk;

import java.util.ArrayList;
import java.util.List;

/** Entries without a gap, from some index on: a log's content, in memory or on a disk. */
public final class EntryList {
    private final List<SimulatedEntry> entries = new ArrayList<>();
    private long base;
    private long baseTerm;

    public long firstIndex() {
        return base + 1;
    }

    long termBeforeFirst() {
        return baseTerm;
    }

    public long lastIndex() {
        return base + entries.size();
    }

    public boolean has(final long index) {
        return index > base && index <= lastIndex();
    }

    public SimulatedEntry get(final long index) {
        return entries.get((int) (index - base - 1));
    }

    /** The term of an entry that is held, or of the one before the first; else -1. */
    public long termAt(final long index) {
        return index == base ? baseTerm : has(index) ? get(index).term() : -1;
    }

    /** Whether this log is less up to date than the other (§5.4.1). */
    public boolean isBehind(final EntryList other) {
        final long ahead = other.termAt(other.lastIndex()) - termAt(lastIndex());
        return ahead > 0 || ahead == 0 && other.lastIndex() > lastIndex();
    }

    /** Stores the entry at its index, after removing all entries from that index on. */
    void supersede(final SimulatedEntry entry) {
        truncateFrom(entry.index());
        entries.add(entry);
    }

    void truncateFrom(final long index) {
        while (lastIndex() >= index) {
            entries.removeLast();
        }
    }

    /** Drops whole frames up to that index. */
    void purgeTo(final long index) {
        long last = Math.min(index, lastIndex());
        if (has(last) && get(last).lastOfFrame() > last) {
            last -= get(last).nth() + 1;
        }
        final int count = (int) (last - base);
        if (count > 0) {
            baseTerm = get(base + count).term();
            entries.subList(0, count).clear();
            base += count;
        }
    }

    void resetTo(final long index, final long term) {
        entries.clear();
        base = index;
        baseTerm = term;
    }

    void copyFrom(final EntryList other) {
        entries.clear();
        entries.addAll(other.entries);
        base = other.base;
        baseTerm = other.baseTerm;
    }
}
