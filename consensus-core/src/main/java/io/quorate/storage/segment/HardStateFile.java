package io.quorate.storage.segment;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import io.quorate.port.Durability;
import io.quorate.port.StorageException;
import io.quorate.port.VoteStore;
import io.quorate.storage.Disk;
import io.quorate.storage.TermAndVote;
import io.quorate.storage.UninterruptibleFile;
import io.quorate.storage.segment.HardState.Stop;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Stores a member's term and vote and its storage's identity, in a file with two slots.
 * <pre>
 *  0                         4096                      8192
 *  +-------------------------+-------------------------+
 *  | {@link HardState} | 0 ...      | HardState | 0 ...         |
 *  +-------------------------+-------------------------+
 * </pre>
 * Each state is written to the first slot and then, when it is safe there, to the second. It counts
 * once both slots hold it. At most one slot can be torn, and the other is at least as new as
 * anything that the node has sent to others. With {@code durability = page-cache} the node's thread
 * writes the file itself; with {@code fsync} a background thread writes and syncs it.
 *
 * <p>If log and snapshots were closed with everything on the disk, closing this file marks a clean
 * stop, whatever the durability. The next opening removes the mark before anything is appended.
 */
final class HardStateFile implements VoteStore, LogEndRecorder {
    private static final int SLOT_BYTES = 4 << 10;
    private static final int SLOTS = 2;

    private final Path file;
    private final FailureLatch failure;
    private final OperatorAdvice advice;
    private final AutoCloseable directoryLock;
    private final UninterruptibleFile disk;
    /** A slot to write; a part of one would first be read from the disk if it was not cached. */
    private final ByteBuffer bytes = ByteBuffer.allocateDirect(SLOT_BYTES);
    /** The newest state; guarded by itself. */
    private final HardState state = new HardState();
    /** A copy for the thread that writes. */
    private final HardState written = new HardState();
    private final TermAndVote termAndVote = new TermAndVote();
    private long identity;
    private int incarnation;
    private long storedSequence;             // sequence of the newest term and vote
    private long upgradedSequence;           // sequence of the mark of the upgrade, if of this run
    private volatile long durableSequence;   // sequence of the newest state in both slots
    private StorageThread sync;              // null without fsync
    private boolean isStarted;
    private boolean isLogSynced;                        // these three decide how it is closed
    private boolean areSnapshotsSynced;
    private long endIndex;
    private boolean isClosed;

    /** Creates the file for new storage, atomically. */
    static void create(final Path file, final HardState state) throws IOException {
        final Path unfinished = file.resolveSibling(file.getFileName() + ".new");
        try (FileChannel channel =
                FileChannel.open(unfinished, CREATE, TRUNCATE_EXISTING, WRITE)) {
            final byte[] slot = new byte[HardState.LENGTH];
            state.seal().getBytes(0, slot);
            Disk.fill(channel, (long) SLOTS * SLOT_BYTES, Durability.FSYNC);
            for (int at = 0; at < SLOTS * SLOT_BYTES; at += SLOT_BYTES) {
                Disk.write(channel.position(at), ByteBuffer.wrap(slot));
            }
            channel.force(true);
        }
        Files.move(unfinished, file, ATOMIC_MOVE);
        Disk.forceDirectory(file.getParent());
    }

    /**
     * Reads the file and changes nothing. {@link #startRun} must come before any use as a vote
     * store.
     *
     * @param directoryLock closed together with this file
     * @throws StorageException if neither slot is whole
     */
    HardStateFile(final Path file, final OperatorAdvice advice, final AutoCloseable directoryLock)
            throws IOException {
        this.file = file;
        this.advice = advice;
        this.failure = new FailureLatch("the hard state in " + file);
        this.directoryLock = directoryLock;
        disk = UninterruptibleFile.toWrite(file);
        try {
            if (Files.size(file) != (long) SLOTS * SLOT_BYTES) {
                throw damaged();
            }
            final ByteBuffer slots = ByteBuffer.allocate(SLOTS * SLOT_BYTES);
            disk.read(slots, 0);
            readNewest(new UnsafeBuffer(slots));
        } catch (final IOException | StorageException e) {
            release();
            throw e;
        }
    }

    private void readNewest(final UnsafeBuffer slots) {
        boolean isAnyWhole = false;
        int version = -1;
        for (int at = 0; at < slots.capacity(); at += SLOT_BYTES) {
            version = Math.max(version, HardState.version(slots, at));
            if (written.read(slots, at)
                    && (!isAnyWhole || written.sequence() > state.sequence())) {
                state.set(written);
                isAnyWhole = true;
            }
        }
        if (!isAnyWhole) {
            throw version > HardState.UPGRADED_VERSION
                    ? newer("format " + version, HardState.UPGRADED_VERSION)
                    : HardState.isOutdated(slots, 0) && HardState.isOutdated(slots, SLOT_BYTES)
                            ? outdated() : damaged();
        }
        if (state.logVersion() > HardState.LOG_VERSION) {
            throw newer("a log of format " + state.logVersion(), HardState.LOG_VERSION);
        }
        identity = state.identity();
        termAndVote.replace(state.term(), state.votedFor(), state.promiseNs());
    }

    private StorageException damaged() {
        return new StorageException(file + " is damaged in both of its copies, so nobody knows how"
                + " this member has voted; " + advice.replace());
    }

    private StorageException newer(final String what, final int known) {
        return new StorageException(file + " was written by a newer version of Quorate, with "
                + what + "; this one reads up to " + known + ": start the member with the newer"
                + " version");
    }

    private StorageException outdated() {
        return new StorageException(file + " was written by a version of Quorate that stores"
                + " differently; open it with that version, or " + advice.replace());
    }

    /** The state as it was read from the file. */
    HardState state() {
        return state;
    }

    /**
     * Durably records that no segment newer than that one is needed, before empty ones are deleted.
     */
    void setNewestSegment(final int newerThan) throws IOException {
        state.setLogEnd(newerThan, state.syncedSegment(), state.keptIndex());
        sync();
    }

    /**
     * Durably records that the log ends there, as the operator accepts the loss of later entries.
     */
    void acceptLoss(final int newestSegment, final long lastIndex) throws IOException {
        state.setLogEnd(newestSegment, 0, Math.min(lastIndex, state.keptIndex()));
        state.setStop(Stop.NONE, 0);
        sync();
    }

    /**
     * Counts this opening of the storage and returns when that is durable.
     *
     * @param syncedSegment see {@link #syncedSegment}
     */
    void startRun(final Durability durability, final UUID bootId, final int syncedSegment)
            throws IOException {
        state.countOpening(durability, bootId);
        state.setLogEnd(state.newestSegment(), syncedSegment, state.keptIndex());
        incarnation = state.incarnation();
        storedSequence = state.sequence();
        sync();
        isStarted = true;
        if (durability == Durability.FSYNC) {
            sync = StorageThread.start("quorate-vote " + file, failure, this::sync);
        }
    }

    /** Writes the newest state to both slots and syncs the first before it touches the second. */
    private boolean sync() throws IOException {
        synchronized (state) {
            if (state.sequence() == durableSequence) {
                return false;
            }
            written.set(state);
        }
        write(true);
        return true;
    }

    private void write(final boolean isForced) throws IOException {
        written.seal().getBytes(0, bytes, 0, HardState.LENGTH);
        for (int at = 0; at < SLOTS * SLOT_BYTES; at += SLOT_BYTES) {
            disk.write(bytes.clear(), at);
            if (isForced) {
                disk.force();
            }
        }
        durableSequence = written.sequence();
    }

    @Override
    public long identity() {
        return identity;
    }

    @Override
    public int incarnation() {
        return incarnation;
    }

    @Override
    public long term() {
        return termAndVote.term();
    }

    @Override
    public int votedFor() {
        return termAndVote.votedFor();
    }

    @Override
    public long promiseNs() {
        return termAndVote.promiseNs();
    }

    @Override
    public void store(final long term, final int votedFor, final long promiseNs) {
        failure.check();
        termAndVote.replace(term, votedFor, promiseNs);
        synchronized (state) {
            state.setTermAndVote(termAndVote);
            storedSequence = state.sequence();
        }
        save();
    }

    @Override
    public int logHolder() {
        return state.logHolder();
    }

    @Override
    public void storeLogHolder(final int memberId) {
        failure.check();
        synchronized (state) {
            state.setLogHolder(memberId);
            storedSequence = state.sequence();
        }
        save();
    }

    @Override
    public boolean markUpgraded() {
        failure.check();
        if (!state.isUpgraded()) {
            synchronized (state) {
                state.setUpgraded();
                storedSequence = state.sequence();
            }
            upgradedSequence = storedSequence;
            save();
        }
        return durableSequence >= upgradedSequence;
    }

    private void save() {
        if (sync == null) {
            writeToPageCache();
        } else {
            sync.wake();
        }
    }

    /**
     * Writes both slots without a sync. If the process is killed during the call, one slot is
     * whole.
     */
    private void writeToPageCache() {
        try {
            written.set(state);
            write(false);
        } catch (final IOException e) {
            throw failure.set(e);
        }
    }

    @Override
    public int syncedSegment() {
        return state.syncedSegment();
    }

    /**
     * {@inheritDoc}
     *
     * <p>Votes do not wait until this is durable.
     */
    @Override
    public void onSegment(final int number, final long keptIndex) {
        synchronized (state) {
            state.setLogEnd(number, state.syncedSegment(), Math.max(keptIndex, state.keptIndex()));
        }
        if (isStarted) {                       // else startRun() writes it
            save();
        }
    }

    @Override
    public void onSyncing() {
        if (isStarted) {
            markSyncing();
        }
    }

    /**
     * Marks that bytes which earlier runs left to the page cache are being synced. If the sync
     * fails, the next start writes them again. The mark itself need not be synced: after a crash of
     * the host there is no mark of a clean stop either.
     */
    void markSyncing() {
        state.setStop(Stop.SYNCING, 0);
        writeToPageCache();
    }

    @Override
    public void onLogSynced(final int newestSegment, final long lastIndex) {
        synchronized (state) {
            state.setLogEnd(newestSegment, newestSegment, state.keptIndex());
        }
        endIndex = lastIndex;
        isLogSynced = true;
    }

    /** Called when the snapshots are closed and the newest one is on the disk. */
    void onSnapshotsSynced() {
        areSnapshotsSynced = true;
    }

    @Override
    public boolean isDurable() {
        failure.check();
        return durableSequence >= storedSequence;
    }

    @Override
    public void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        final boolean wasSound = !failure.isSet();
        if (sync != null) {
            sync.close();
        }
        if (isStarted && wasSound && isLogSynced && areSnapshotsSynced) {
            markCleanStop();
        }
        release();
        if (wasSound) {
            failure.check();                 // the caller has not seen it yet
        }
    }

    private void markCleanStop() {
        try {
            state.setStop(Stop.CLEAN, endIndex);
            sync();
        } catch (final IOException e) {
            failure.set(e);
        }
    }

    private void release() {
        CloseHelper.quietCloseAll(disk, directoryLock);
    }
}
