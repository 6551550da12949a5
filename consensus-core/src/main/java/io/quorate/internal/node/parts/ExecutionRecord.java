package io.quorate.internal.node.parts;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.quorate.internal.files.FileErrorMessages;
import io.quorate.internal.messages.HeldEntryState;
import io.quorate.internal.threads.Uninterrupted;
import io.quorate.port.StorageException;
import io.quorate.port.VoteStore;
import java.io.IOException;
import java.io.UncheckedIOException;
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
 * <p>The record is a few numbers in a mapped file that is never replaced. So it costs no system
 * call, and has a success before anybody gets the reply, whenever the process ends. Entries are
 * ordered by term first, because a new history uses indexes again, in higher terms.
 *
 * <p>If the storage was opened without this record, as 53010455 does, then nobody knows what became
 * of the entries that are in the log at the next start.
 */
public final class ExecutionRecord implements AutoCloseable {
    static final String FILE = "executed";

    private static final int TERM = 0;           // of the newest entry that was ever begun
    private static final int BEGUN = 8;          // its index
    private static final int ATTEMPTS = 16;      // the runs that have begun it
    private static final int FINISHED = 24;      // the newest entry that was applied completely
    private static final int IN_TIMERS = 32;     // the entry whose timers have not returned, or 0
    private static final int INCARNATION = 40;   // of the storage, in the last run with a record
    private static final int UNKNOWN_TERM = 48;  // up to this term and that index, entries may
    private static final int UNKNOWN_INDEX = 56; // have been executed without a record
    private static final int LENGTH = 64;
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
     * Opens the record in a member's directory. A record whose term this storage has never seen is
     * dropped, as it belongs to another one.
     */
    public static ExecutionRecord open(final Path directory, final VoteStore votes,
            final long lastIndex) {
        final Path file = directory.resolve(FILE);
        return Uninterrupted.onNewThread("quorate-open", () -> {
            try {
                final MappedByteBuffer mapping = map(file);
                final ExecutionRecord record = new ExecutionRecord(mapping);
                record.beginRun(votes, lastIndex);
                mapping.force();             // or a power failure would look like a missed run
                return record;
            } catch (final UncheckedIOException e) {
                throw failure(file, e.getCause());
            } catch (final IOException e) {
                throw failure(file, e);
            }
        });
    }

    private static MappedByteBuffer map(final Path file) throws IOException {
        Files.createDirectories(file.getParent());
        try (FileChannel channel = FileChannel.open(file, CREATE, READ, WRITE)) {
            if (channel.size() < LENGTH) {       // no hole: a full disk is told of now
                channel.write(ByteBuffer.allocate(LENGTH));
            }
            return channel.map(MapMode.READ_WRITE, 0, LENGTH);
        }
    }

    private static StorageException failure(final Path file, final IOException reason) {
        return new StorageException("cannot use " + file + " (" + FileErrorMessages.describe(reason)
                + "); " + FileErrorMessages.remedy(reason), reason);
    }

    private void beginRun(final VoteStore votes, final long lastIndex) {
        if (Long.compareUnsigned(get(TERM), votes.term()) > 0) {
            memory.setMemory(0, LENGTH, (byte) 0);
        }
        if (get(INCARNATION) != votes.incarnation() - 1) {
            set(UNKNOWN_INDEX, Math.max(get(UNKNOWN_INDEX), lastIndex));
            set(UNKNOWN_TERM, votes.term());
        }
        set(INCARNATION, votes.incarnation());
    }

    public void onBegun(final long index, final long term) {
        isNew = !hasFinished(index, term);
        if (!isNew) {
            return;
        }
        if (term != get(TERM)) {
            set(BEGUN, index - 1);
            set(FINISHED, index - 1);
            set(IN_TIMERS, 0);
            set(TERM, term);
        }
        set(ATTEMPTS, index == get(BEGUN) ? get(ATTEMPTS) + 1 : 1);
        set(BEGUN, index);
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
        if (term <= get(UNKNOWN_TERM) && index <= get(UNKNOWN_INDEX)) {
            return HeldEntryState.UNKNOWN;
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
