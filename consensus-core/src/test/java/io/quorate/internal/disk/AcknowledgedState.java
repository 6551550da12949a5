package io.quorate.internal.disk;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Path;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A mapped file with what a process had acknowledged before it was killed.
 * <pre>
 *  0         8           16               24        32                48 (each term in turn)
 *  +---------+-----------+----------------+---------+---------+-------+-----------------+-----
 *  |  phase  | steps     | acknowledged   |term,vote| promise |snapsh.| start of term 0 | ...
 *  +---------+-----------+----------------+---------+---------+-------+-----------------+-----
 * </pre>
 * Term and vote are one number, so that a kill cannot separate them. A term's start is the first
 * index that was written in it, 0 if there was none; that write removed what older terms had there.
 */
final class AcknowledgedState implements AutoCloseable {
    /** The highest term that the file has room for. */
    static final int MAX_TERM = 1 << 16;
    /** Phases of the writer. */
    static final long OPENING = 1;
    static final long WRITING = 2;

    private static final int PHASE = 0;
    private static final int STEPS = 8;
    private static final int ACKNOWLEDGED = 16;
    private static final int HARD_STATE = 24;
    private static final int PROMISE = 32;
    private static final int SNAPSHOT = 40;
    private static final int STARTS = 48;
    private static final int LENGTH = STARTS + (MAX_TERM + 1) * Long.BYTES;
    private static final int VOTE_BITS = 8;

    private final MappedByteBuffer mapping;
    private final UnsafeBuffer file;

    AcknowledgedState(final Path path) {
        try (FileChannel channel = FileChannel.open(path, CREATE, READ, WRITE)) {
            mapping = channel.map(MapMode.READ_WRITE, 0, LENGTH);
            file = new UnsafeBuffer(mapping);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    long phase() {
        return file.getLongVolatile(PHASE);
    }

    void phase(final long phase) {
        file.putLongVolatile(PHASE, phase);
    }

    long steps() {
        return file.getLongVolatile(STEPS);
    }

    void step() {
        file.putLongVolatile(STEPS, file.getLong(STEPS) + 1);
    }

    /** The highest index that must not be lost. */
    long acknowledged() {
        return file.getLongVolatile(ACKNOWLEDGED);
    }

    void acknowledge(final long index) {
        file.putLongVolatile(ACKNOWLEDGED, index);
    }

    /** The last entry of the newest snapshot that must not be lost. */
    long snapshot() {
        return file.getLongVolatile(SNAPSHOT);
    }

    void snapshot(final long index) {
        file.putLongVolatile(SNAPSHOT, index);
    }

    long term() {
        return file.getLongVolatile(HARD_STATE) >>> VOTE_BITS;
    }

    int votedFor() {
        return (int) (file.getLongVolatile(HARD_STATE) & ((1 << VOTE_BITS) - 1));
    }

    long promiseNs() {
        return file.getLongVolatile(PROMISE);
    }

    void hardState(final long term, final int votedFor, final long promiseNs) {
        file.putLongVolatile(HARD_STATE, term << VOTE_BITS | votedFor);
        file.putLongVolatile(PROMISE, promiseNs);
    }

    void start(final long term, final long index) {
        file.putLongVolatile(startAt(term), index);
    }

    /** The term that an acknowledged entry must have: the last one that wrote there. */
    long termAt(final long index) {
        for (long term = term(); term > 0; term--) {
            final long start = file.getLong(startAt(term));
            if (start != 0 && start <= index) {
                return term;
            }
        }
        return 0;
    }

    /** Removes the starts of all terms, before those of a log just read are entered. */
    void forgetTerms() {
        file.setMemory(STARTS, LENGTH - STARTS, (byte) 0);
    }

    private static int startAt(final long term) {
        return STARTS + (int) term * Long.BYTES;
    }

    @Override
    public void close() {
        IoUtil.unmap(mapping);
    }
}
