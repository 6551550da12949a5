package io.quorate.storage.segment;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.Await;
import io.quorate.internal.frames.EntryType;
import io.quorate.port.LogStorage;
import io.quorate.port.Snapshot;
import io.quorate.port.SnapshotBytes;
import io.quorate.port.SnapshotWriter;
import io.quorate.port.Storage;
import io.quorate.wire.EntryFrame;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;

/** An entry whose payload follows from its index and term, so that any log can be checked. */
record TestEntry(long index, long term) {
    static final TestEntry NONE = new TestEntry(0, 0);
    /** The length of the shortest payload. */
    static final int MARK_LENGTH = 16;

    /** Reads an entry of the log, or the one before its first, and checks the payload. */
    static TestEntry in(final LogStorage log, final long index) {
        if (index == log.firstIndex() - 1) {
            return new TestEntry(index, log.termBeforeFirst());
        }
        final UnsafeBuffer frame = new UnsafeBuffer(0, 0);
        log.read(index, index, 1, frame);
        final TestEntry entry = new TestEntry(index, EntryFrame.term(frame, 0));
        final byte[] payload = new byte[EntryFrame.payloadLength(frame, 0)];
        frame.getBytes(EntryFrame.HEADER_LENGTH, payload);
        assertArrayEquals(entry.payload(payload.length), payload, entry::toString);
        return entry;
    }

    /** The last entry of a snapshot, which may be null. */
    static TestEntry of(final Snapshot snapshot) {
        return snapshot == null ? NONE : new TestEntry(snapshot.lastIndex(), snapshot.lastTerm());
    }

    private byte[] payload(final int length) {
        final byte[] payload = new byte[length];
        new Random(term << 24 | index).nextBytes(payload);
        return payload;
    }

    /** The start of the payload, by which the entry can be found in a file. */
    byte[] mark() {
        return payload(MARK_LENGTH);
    }

    void appendTo(final LogStorage log, final int length) {
        assertEquals(index,
                log.append(term, EntryType.COMMAND, new UnsafeBuffer(payload(length)), 0, length));
    }

    /** Writes a snapshot that ends with this entry, and waits until it is durable. */
    void snapshotIn(final Storage storage) {
        final SnapshotWriter writer = storage.snapshots().begin(index, term);
        final UnsafeBuffer bytes = new UnsafeBuffer(SnapshotBytes.of(index, term, 1_500));
        assertEquals(bytes.capacity(), writer.offer(bytes, 0, bytes.capacity()));
        writer.finish();
        Await.until("a snapshot", () -> writer.state() != SnapshotWriter.State.WRITING);
        assertEquals(SnapshotWriter.State.DURABLE, writer.state());
    }

    /** Whether a log holds this entry, or begins just after it. */
    boolean isIn(final LogStorage log) {
        return index >= log.firstIndex() - 1 && index <= log.lastIndex() && equals(in(log, index));
    }

    /** This entry or the other, whichever has the lower index. */
    TestEntry orEarlier(final TestEntry other) {
        return other.index < index ? other : this;
    }
}
