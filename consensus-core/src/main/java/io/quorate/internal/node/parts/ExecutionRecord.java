package io.quorate.internal.node.parts;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.quorate.internal.files.FileErrorMessages;
import io.quorate.internal.messages.HeldEntryState;
import io.quorate.internal.node.status.CounterValues;
import io.quorate.internal.threads.Uninterrupted;
import io.quorate.port.LogStorage;
import io.quorate.port.StorageException;
import io.quorate.wire.EntryFrame;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Remembers across restarts how far the state machine has ever got. A replay would hide that, and
 * {@code SkipEvidence} needs it. An entry has failed if it threw, or if two runs have ended within
 * it, as when it hangs or ends the JVM. One such end proves nothing, because it may be a kill.
 *
 * <p>The record is five numbers in a mapped file that is never replaced. So it costs no system
 * call, and has a success before anybody gets the reply, whenever the process ends. It is never
 * synced. Entries are ordered by term first, because a new history uses indexes again, in higher
 * terms.
 */
public final class ExecutionRecord implements AutoCloseable {
    static final String FILE = "executed";

    private static final int TERM = 0;           // of the newest entry that was ever begun
    private static final int BEGUN = 8;          // its index
    private static final int ATTEMPTS = 16;      // the runs that have begun it
    private static final int FINISHED = 24;      // the newest entry that was applied completely
    private static final int IN_TIMERS = 32;     // the entry whose timers have not returned, or 0
    private static final int LENGTH = 40;
    private static final int FAILED = 2;         // attempts

    private final UnsafeBuffer memory;
    private boolean isNew;                       // no run has finished the last entry begun

    /** Creates a record that ends with the process. */
    public ExecutionRecord() {
        this(ByteBuffer.allocate(LENGTH));
    }

    private ExecutionRecord(final ByteBuffer memory) {
        this.memory = new UnsafeBuffer(memory);
    }

    /**
     * Opens the record in a member's directory. Call it before the counters file is replaced. A
     * record whose term this storage has never seen is dropped, as it belongs to another one.
     */
    public static ExecutionRecord open(final Path directory, final long currentTerm,
            final LogStorage log) {
        final ExecutionRecord record = new ExecutionRecord(
                Uninterrupted.onNewThread("quorate-open", () -> map(directory.resolve(FILE))));
        if (Long.compareUnsigned(record.get(TERM), currentTerm) > 0) {
            record.memory.setMemory(0, LENGTH, (byte) 0);
        }
        // 53010455 keeps no record, and leaves only this counter.
        final long applied = CounterValues.appliedInLastRun(directory);
        if (applied > record.get(FINISHED) && applied >= log.firstIndex()
                && applied <= log.lastIndex()) {
            final UnsafeBuffer entry = new UnsafeBuffer(0, 0);
            log.read(applied, applied, 1, entry);
            record.beginTerm(applied + 1, EntryFrame.term(entry, 0));
        }
        return record;
    }

    private static ByteBuffer map(final Path file) {
        try {
            Files.createDirectories(file.getParent());
            try (FileChannel channel = FileChannel.open(file, CREATE, READ, WRITE)) {
                if (channel.size() < LENGTH) {   // no hole: a full disk is told of now
                    channel.write(ByteBuffer.allocate(LENGTH));
                }
                return channel.map(MapMode.READ_WRITE, 0, LENGTH);
            }
        } catch (final IOException e) {
            throw new StorageException("cannot use " + file + " (" + FileErrorMessages.describe(e)
                    + "); " + FileErrorMessages.remedy(e), e);
        }
    }

    public void onBegun(final long index, final long term) {
        isNew = !hasFinished(index, term);
        if (!isNew) {
            return;
        }
        if (term != get(TERM)) {
            beginTerm(index, term);
        }
        set(ATTEMPTS, index == get(BEGUN) ? get(ATTEMPTS) + 1 : 1);
        set(BEGUN, index);
    }

    private void beginTerm(final long index, final long term) {
        set(BEGUN, index - 1);
        set(FINISHED, index - 1);
        set(IN_TIMERS, 0);
        set(TERM, term);
    }

    /** Records that the timers of that entry expire now; with 0, that they have returned. */
    public void onTimersOf(final long index) {
        if (isNew) {
            set(IN_TIMERS, index);
        }
    }

    /** Call it before anybody gets the entry's reply. */
    public void onFinished(final long index) {
        if (isNew) {
            set(FINISHED, index);
        }
    }

    /** Records that the entry that was begun last has thrown. */
    public void onThrown() {
        if (isNew) {
            set(ATTEMPTS, FAILED);
        }
    }

    private boolean hasFinished(final long index, final long term) {
        return term < get(TERM) || term == get(TERM) && index <= get(FINISHED);
    }

    /** Returns the entry that has failed and never succeeded; 0 if there is none. */
    public long failedIndex() {
        return get(BEGUN) > get(FINISHED) && get(ATTEMPTS) >= FAILED ? get(BEGUN) : 0;
    }

    /** Returns what became of an entry. One success outweighs any failure before or after it. */
    public HeldEntryState stateOf(final long index, final long term) {
        if (hasFinished(index, term)) {
            return HeldEntryState.EXECUTED;
        }
        if (failedIndex() != index || get(TERM) != term) {
            return HeldEntryState.UNTRIED;
        }
        return get(IN_TIMERS) == index ? HeldEntryState.TIMER_FAILED
                : HeldEntryState.COMMAND_FAILED;
    }

    private long get(final int field) {
        return memory.getLong(field);
    }

    /** The stores keep their order, so a kill between two of them leaves no false failure. */
    private void set(final int field, final long value) {
        memory.putLongRelease(field, value);
    }

    @Override
    public void close() {
        if (memory.byteBuffer() instanceof MappedByteBuffer mapping) {
            memory.wrap(new byte[LENGTH]);
            BufferUtil.free(mapping);
        }
    }
}
