package io.quorate.storage.segment;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.quorate.internal.disk.Disk;
import io.quorate.internal.files.DurableFiles;
import io.quorate.internal.files.FileErrorMessages;
import java.io.IOException;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Records outside the log how far the log goes, because a log that has lost its end looks like a
 * shorter one.
 * <pre>
 *  0                        24                       48    128                             176
 *  +-------+-------+-------+------------------------+-----+---------------+---------------+
 *  | index | term  | check |  the same again        | 0.. | kept index, 0, check, twice   |
 *  +-------+-------+-------+------------------------+-----+---------------+---------------+
 * </pre>
 * The first mark is the log's <i>end</i>. It rises after an entry is written and before that entry
 * counts as durable, and falls before an entry is removed. So the files hold that entry at every
 * moment, and no later one was acknowledged. The second mark is the last entry that is both
 * committed and durable.
 *
 * <p>The file is mapped, so a mark costs no system call. It survives the process in the page cache,
 * and reaches the disk whenever the kernel writes it back. After a power failure the marks may
 * therefore be old. An old end proves nothing, because a leader may have replaced that entry since.
 * An old kept index still holds.
 *
 * <p>Each mark is written twice, so that a kill tears at most one copy. One thread at a time may
 * set each mark.
 */
final class LogEndFile implements AutoCloseable {
    private static final int FILE_BYTES = 4 << 10;
    private static final int END = 0;
    private static final int KEPT = 128;                 // in a cache line of its own
    private static final int TERM = 8;
    private static final int CHECK = 16;
    private static final int COPY_BYTES = 24;

    private final Path file;
    private final UnsafeBuffer memory;
    private final long identity;
    private long keptIndex;

    /** The content of the file. */
    record Marks(long endIndex, long endTerm, long keptIndex) {
    }

    /** Keeps the marks in {@code memory}, which shows {@code file}; that is null in some tests. */
    LogEndFile(final Path file, final UnsafeBuffer memory, final long identity, final Marks marks) {
        this.file = file;
        this.memory = memory;
        this.identity = identity;
        setEnd(marks.endIndex(), marks.endTerm());
        setKept(marks.keptIndex());
    }

    /** Replaces the file atomically and durably, and maps it. */
    static LogEndFile create(final Path file, final long identity, final Marks marks)
            throws IOException {
        final UnsafeBuffer memory = new UnsafeBuffer(ByteBuffer.allocate(FILE_BYTES));
        final LogEndFile created = new LogEndFile(file, memory, identity, marks);
        Disk.replace(file, memory.byteBuffer());
        try (FileChannel channel = FileChannel.open(file, READ, WRITE)) {
            memory.wrap(channel.map(MapMode.READ_WRITE, 0, FILE_BYTES));
        }
        return created;
    }

    /** Returns the marks in a file; null if it is missing or damaged. */
    static Marks read(final Path file, final long identity) throws IOException {
        final DirectBuffer bytes;
        try {
            bytes = new UnsafeBuffer(Arrays.copyOf(Files.readAllBytes(file), FILE_BYTES));
        } catch (final NoSuchFileException e) {
            return null;
        } catch (final IOException e) {
            throw FileErrorMessages.naming(file, e);
        }
        final int end = intactCopy(bytes, END, identity);
        final int kept = intactCopy(bytes, KEPT, identity);
        return end < 0 || kept < 0 ? null : new Marks(bytes.getLong(end, LITTLE_ENDIAN),
                bytes.getLong(end + TERM, LITTLE_ENDIAN), bytes.getLong(kept, LITTLE_ENDIAN));
    }

    /** Returns the position of a mark's first intact copy, which is the newer; -1 for none. */
    private static int intactCopy(final DirectBuffer bytes, final int mark, final long identity) {
        for (int at = mark; at < mark + 2 * COPY_BYTES; at += COPY_BYTES) {
            if (bytes.getLong(at + CHECK, LITTLE_ENDIAN) == check(identity,
                    bytes.getLong(at, LITTLE_ENDIAN), bytes.getLong(at + TERM, LITTLE_ENDIAN))) {
                return at;
            }
        }
        return -1;
    }

    /** The factor is odd and no identity is 0, so zeros are no intact copy. */
    private static long check(final long identity, final long index, final long term) {
        final long factor = 0x9E37_79B9_7F4A_7C15L;
        return (Long.rotateLeft((identity ^ index) * factor, Integer.SIZE) ^ term) * factor;
    }

    /** Records that the files hold this entry, or that a snapshot covers it. */
    void setEnd(final long index, final long term) {
        put(END, index, term);
    }

    /** Records that the entries up to {@code index} are committed and durable. */
    void setKept(final long index) {
        keptIndex = index;
        put(KEPT, index, 0);
    }

    long keptIndex() {
        return keptIndex;
    }

    private void put(final int mark, final long index, final long term) {
        final long check = check(identity, index, term);
        for (int at = mark; at < mark + 2 * COPY_BYTES; at += COPY_BYTES) {
            VarHandle.storeStoreFence();
            memory.putLong(at, index, LITTLE_ENDIAN);
            memory.putLong(at + TERM, term, LITTLE_ENDIAN);
            memory.putLong(at + CHECK, check, LITTLE_ENDIAN);
        }
        VarHandle.storeStoreFence();
    }

    /** Syncs the marks. Call it on a thread that is never interrupted. */
    void force() throws IOException {
        if (file != null) {
            try (FileChannel channel = FileChannel.open(file, READ, WRITE)) {
                DurableFiles.force(channel, memory, false);
            }
        }
    }

    @Override
    public void close() {
        final ByteBuffer mapping = memory.byteBuffer();
        memory.wrap(0, 0);                   // a late store throws instead of crashing
        BufferUtil.free(mapping);
    }
}
