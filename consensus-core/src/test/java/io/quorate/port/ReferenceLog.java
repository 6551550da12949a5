package io.quorate.port;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.frames.EntryType;
import io.quorate.wire.EntryFrame;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A plain list of entries that is changed together with the log under test. It is what the log must
 * hold.
 */
final class ReferenceLog {
    private record Entry(long term, UnsafeBuffer frame, long lastOfFrame) {
    }

    private final List<Entry> entries = new ArrayList<>();   // of index 1, 2, 3 ...
    private final Random random;
    private LogStorage log;
    private long term = 1;

    ReferenceLog(final LogStorage log, final long seed) {
        this.log = log;
        this.random = new Random(seed);
    }

    long lastIndex() {
        return entries.size();
    }

    LogStorage log() {
        return log;
    }

    /** The same entries are expected of another object. */
    void continueWith(final LogStorage reopened) {
        log = reopened;
    }

    void raiseTerm() {
        term++;
    }

    /** A random payload of that length joins both. */
    void append(final int length) {
        appendFrame(1, length);
    }

    /** Appends entries that share a random payload of that length to both. */
    void appendFrame(final int count, final int length) {
        final Entry entry = entry(count, length);
        entries.addAll(Collections.nCopies(count, entry));
        assertEquals(lastIndex(), log.append(entry.term, EntryFrame.type(entry.frame, 0), count,
                entry.frame, EntryFrame.HEADER_LENGTH, length));
    }

    /** Frames of such lengths join both, as one run that lies somewhere in a buffer. */
    void appendRun(final int... lengths) {
        final int offset = 24;
        final List<UnsafeBuffer> frames = new ArrayList<>();
        for (final int length : lengths) {
            final int count = length % 5 == 0 ? 1 + length % 7 : 1;
            final Entry entry = entry(count, length);
            entries.addAll(Collections.nCopies(count, entry));
            frames.add(entry.frame);
        }
        final int bytes = frames.stream().mapToInt(UnsafeBuffer::capacity).sum();
        final UnsafeBuffer run = new UnsafeBuffer(new byte[offset + bytes + offset]);
        int at = offset;
        for (final UnsafeBuffer frame : frames) {
            run.putBytes(at, frame, 0, frame.capacity());
            at += frame.capacity();
        }
        log.appendRun(run, offset, bytes, lastIndex());
    }

    private Entry entry(final int count, final int length) {
        final byte[] payload = new byte[length];
        random.nextBytes(payload);
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[EntryFrame.frameLength(length)]);
        final int type = count > 1 || random.nextBoolean() ? EntryType.COMMAND : EntryType.NO_OP;
        EntryFrame.write(frame, 0, lastIndex() + 1, EntryFrame.kind(term, type, count),
                new UnsafeBuffer(payload), 0, length);
        return new Entry(term, frame, lastIndex() + count);
    }

    /** Both lose the entries from there on, and its frame; what follows is of a higher term. */
    void truncateFrom(final long index) {
        int first = (int) index - 1;
        while (first > 0 && entries.get(first - 1).lastOfFrame > first) {
            first--;
        }
        log.truncateFrom(first + 1);
        entries.subList(first, entries.size()).clear();
        raiseTerm();
    }

    /** Empties both; they continue after an entry of that index in a new term. */
    void resetTo(final long index) {
        raiseTerm();
        log.resetTo(index, term);
        entries.clear();
        while (entries.size() < index) {
            entries.add(new Entry(term, null, 0));
        }
        raiseTerm();
    }

    /** The log holds, from its first index on, exactly what the list does. */
    void assertSame() {
        assertEquals(lastIndex(), log.lastIndex());
        final long first = log.firstIndex();
        assertTrue(first <= lastIndex() + 1, "first index " + first);
        assertEquals(first == 1 ? 0 : entries.get((int) first - 2).term, log.termBeforeFirst());
        assertSame(first, lastIndex());
    }

    /** They agree on a range, read in runs of random length. */
    void assertSame(final long from, final long to) {
        final UnsafeBuffer view = new UnsafeBuffer(0, 0);
        long index = from;
        while (index <= to) {
            final long limit = index + random.nextInt((int) (to - index) + 1);
            final int maxBytes = 1 << random.nextInt(20);
            final long last = log.read(index, limit, maxBytes, view);
            assertTrue(last >= index && last <= lastOfFrame(limit),
                    "a run from " + index + " to " + last);
            assertEquals(last, lastOfFrame(last), "the last of a frame");
            assertTrue(view.capacity() <= maxBytes || last == lastOfFrame(index),
                    view.capacity() + " bytes where " + maxBytes + " were asked for");
            assertFrames(view, index, last);
            index = last + 1;
        }
    }

    private long lastOfFrame(final long index) {
        return entries.get((int) index - 1).lastOfFrame;
    }

    private void assertFrames(final DirectBuffer view, final long from, final long to) {
        int at = 0;
        for (long index = from; index <= to; index = lastOfFrame(index) + 1) {
            final UnsafeBuffer expected = entries.get((int) index - 1).frame;
            final byte[] actual = new byte[expected.capacity()];
            view.getBytes(at, actual);
            assertArrayEquals(expected.byteArray(), actual, "the frame of entry " + index);
            at += actual.length;
        }
        assertEquals(view.capacity(), at, "bytes of the run");
    }
}
