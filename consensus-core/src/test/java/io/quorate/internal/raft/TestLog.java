package io.quorate.internal.raft;

import io.quorate.internal.frames.EntryType;
import io.quorate.port.LogStorage;
import io.quorate.wire.EntryFrame;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A log in memory, whose disk writes when the test allows it. */
final class TestLog implements LogStorage {
    private static final DirectBuffer NOTHING = new UnsafeBuffer(new byte[0]);

    /** The entries for which a sync was required. */
    final List<Long> synced = new ArrayList<>();
    private final List<byte[]> frames = new ArrayList<>();   // one for each entry; some share one
    private boolean isDiskStalled;
    private boolean isFull;
    private long base;                       // the entry before the first
    private long baseTerm;
    private long durable;
    private long published;

    /** Creates a log with entries of those terms, from index 1 on, all on disk. */
    TestLog(final long... terms) {
        for (final long term : terms) {
            append(term, EntryType.COMMAND, NOTHING, 0, 0);
        }
        endBatch();
    }

    /** Puts some neighbouring entries of one term into one frame, the same ones in every log. */
    void join() {
        final List<Long> terms = terms();
        frames.clear();
        int first = 0;
        for (int i = 1; i <= terms.size(); i++) {
            if (i == terms.size() || !terms.get(i).equals(terms.get(first)) || i % 4 == 0) {
                append(terms.get(first), EntryType.COMMAND, i - first, NOTHING, 0, 0);
                first = i;
            }
        }
        endBatch();
    }

    void stallDisk(final boolean isStalled) {
        isDiskStalled = isStalled;
        durable = isStalled ? durable : published;
    }

    void fill(final boolean full) {
        isFull = full;
    }

    @Override
    public boolean isReadyToReset() {
        return !isFull;
    }

    /** The machine crashes: entries that are not on disk are lost. */
    void crash() {
        while (lastIndex() > durable) {
            frames.removeLast();
        }
        published = durable;
        isDiskStalled = false;
    }

    List<Long> terms() {
        return frames.stream().map(bytes -> EntryFrame.term(new UnsafeBuffer(bytes), 0)).toList();
    }

    @Override
    public long firstIndex() {
        return base + 1;
    }

    @Override
    public long termBeforeFirst() {
        return baseTerm;
    }

    @Override
    public long lastIndex() {
        return base + frames.size();
    }

    @Override
    public long durableIndex() {
        return durable;
    }

    @Override
    public void requireSync(final long index) {
        synced.add(index);
    }

    @Override
    public int maxPayloadLength() {
        return 1024;
    }

    @Override
    public boolean hasRoom(final int frameBytes) {
        return !isFull;
    }

    @Override
    public long append(final long term, final int type, final int count,
            final DirectBuffer payload, final int offset, final int length) {
        final byte[] frame = new byte[EntryFrame.frameLength(length)];
        EntryFrame.write(new UnsafeBuffer(frame), 0, lastIndex() + 1,
                EntryFrame.kind(term, type, count), payload, offset, length);
        frames.addAll(Collections.nCopies(count, frame));
        return lastIndex();
    }

    @Override
    public void appendRun(final DirectBuffer run, final int offset, final int length,
            final long lastIndex) {
        for (int at = offset; at < offset + length; at += EntryFrame.frameLengthAt(run, at)) {
            final byte[] frame = new byte[EntryFrame.frameLengthAt(run, at)];
            run.getBytes(at, frame);
            frames.addAll(Collections.nCopies(EntryFrame.count(run, at), frame));
        }
    }

    @Override
    public void endBatch() {
        published = lastIndex();
        durable = isDiskStalled ? durable : published;
    }

    @Override
    public long read(final long fromIndex, final long toIndex, final int maxBytes,
            final DirectBuffer view) {
        final byte[] frame = frames.get((int) (fromIndex - base - 1));   // one frame for each read
        view.wrap(frame);
        return base + frames.lastIndexOf(frame) + 1;     // compares arrays by identity
    }

    @Override
    public void truncateFrom(final long index) {
        while (lastIndex() >= index) {
            frames.removeLast();
        }
        published = Math.min(published, lastIndex());
        durable = Math.min(durable, lastIndex());
    }

    @Override
    public void resetTo(final long index, final long term) {
        frames.clear();
        base = index;
        baseTerm = term;
        published = index;
        durable = index;
    }

    @Override
    public void purgeTo(final long index) {
        while (base < index) {
            baseTerm = EntryFrame.term(new UnsafeBuffer(frames.remove(0)), 0);
            base++;
        }
    }

    @Override
    public void close() {
        // no resources
    }

    @Override
    public boolean wakeBy(final Runnable waker) {
        return false;
    }

    @Override
    public void noteCommitted(final long index) {
        // optional
    }
}
