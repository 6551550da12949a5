package io.quorate.storage.segment;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.quorate.internal.disk.Disk;
import io.quorate.port.Durability;
import io.quorate.port.StorageException;
import io.quorate.port.VoteStore;
import io.quorate.storage.segment.HardState.Stop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;

/**
 * Stores a member's term and vote and its storage's identity, in {@link HardStateSlots}. With
 * {@code fsync} a background thread writes and syncs the file. With {@code page-cache} the node's
 * thread writes it, and the background thread syncs only what no power failure may take back: the
 * mark of an upgrade, and a term that enters a new block (see {@link LossTermFile}).
 *
 * <p>Older builds learn of a repair and of an accepted loss from the files {@code repairing} and
 * {@code loss-term}. The hard state holds the same, so that nothing is forgotten if those are lost.
 *
 * <p>If the log was closed with everything on the disk, closing this file marks a clean
 * stop, whatever the durability. The next opening removes the mark before anything is appended.
 */
final class HardStateFile implements VoteStore, LogEndRecorder {
    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(50);
    private static final String REPAIRING = "repairing";

    private final Path file;
    private final FailureLatch failure;
    private final int upgradedLogVersion;
    private final AutoCloseable directoryLock;
    private final HardStateSlots slots;
    private final MembersFile members;
    private final Durability durability;
    private final boolean isEachWriteSynced;
    /** The newest state; guarded by itself. */
    private final HardState state;
    private long storedSequence;             // sequence of the newest term and vote
    private long upgradedSequence;           // sequence of the newest mark of an upgrade
    private volatile long mustSyncSequence;  // sequence that must be synced with any durability
    private volatile long writtenSequence;   // sequence of the newest state in both slots
    private volatile long syncedSequence;    // the same, on the disk
    private volatile boolean isFormat2Written;
    private volatile boolean isFormat2;      // as both slots have it on the disk
    private StorageThread sync;              // null until the run starts
    private boolean isStarted;
    private boolean isLogSynced;             // these two decide how it is closed
    private long endIndex;
    private boolean isClosed;

    /**
     * Reads the file and changes nothing. {@link #startRun} must come before any use as a vote
     * store.
     *
     * @param upgradedLogVersion the format of the log from the cluster's upgrade on
     * @param directoryLock closed together with this file
     * @throws StorageException if neither slot is whole
     */
    HardStateFile(final Path file, final Durability durability, final int upgradedLogVersion,
            final AutoCloseable directoryLock) throws IOException {
        this.file = file;
        this.durability = durability;
        isEachWriteSynced = durability == Durability.FSYNC;
        this.upgradedLogVersion = upgradedLogVersion;
        this.directoryLock = directoryLock;
        failure = new FailureLatch("the hard state in " + file, durability);
        state = HardStateSlots.read(file);
        readMarkerFiles();
        members = new MembersFile(file);
        slots = new HardStateSlots(file);
    }

    /** The state as it was read from the file. */
    HardState state() {
        return state;
    }

    /**
     * Durably moves to a term that this member has never known, and records it as the {@link
     * #lossTerm}. Every reason to refuse the directory stays, so call it before any repair.
     *
     * @param highestTerm the highest term in the log and the snapshots
     */
    void raiseTermAfterLoss(final long highestTerm) throws IOException {
        state.lossTerm = LossTermFile.drawAbove(Math.max(term(), highestTerm), Instant.now());
        state.setTermAndVote(state.lossTerm, NOBODY, promiseNs());
        state.setRepair(HardState.NO_REPAIR, false);     // the rules for an accepted loss take over
        write(true);
        LossTermFile.write(file, state.identity, state.lossTerm);
        deleteRepairMarker();
    }

    /** Durably sets {@link #isRepairing}. Call it before anything is cut off. */
    void beginRepair(final int history) throws IOException {
        Disk.replace(file.resolveSibling(REPAIRING), US_ASCII.encode(history + "\nThis member is"
                + " getting back what it has cut off its damaged log. Do not delete this file.\n"));
        state.setRepair(history, false);
        write(true);
    }

    /** Takes over what only an older build has recorded, which is in files of its own. */
    private void readMarkerFiles() throws IOException {
        if (state.lossTerm == 0) {
            state.lossTerm = LossTermFile.read(file, state);
        }
        if (!isRepairing() && !Files.notExists(file.resolveSibling(REPAIRING))) {
            final String count = new String(Files.readAllBytes(file.resolveSibling(REPAIRING)),
                    US_ASCII).lines().findFirst().orElse("");
            state.repairedHistory = count.matches("\\d{1,3}") ? Integer.parseInt(count) : 0;
        }
    }

    /** Durably sets {@link #isEndInDoubt}. Call it before the reason for the doubt is removed. */
    void doubtEnd() throws IOException {
        state.setRepair(state.repairedHistory, true);
        write(true);
    }

    @Override
    public int repairedHistory() {
        return Math.max(0, state.repairedHistory);
    }

    @Override
    public boolean isRepairing() {
        return state.repairedHistory != HardState.NO_REPAIR;
    }

    @Override
    public boolean isEndInDoubt() {
        return state.isEndInDoubt;
    }

    /** Nothing waits for the hard state, because it is safe to end a repair twice. */
    @Override
    public void endRepair() {
        try {
            deleteRepairMarker();
        } catch (final IOException e) {
            throw failure.set(e);
        }
        synchronized (state) {
            state.setRepair(HardState.NO_REPAIR, false);
        }
        save();
    }

    private void deleteRepairMarker() throws IOException {
        if (Files.deleteIfExists(file.resolveSibling(REPAIRING))) {
            Disk.forceDirectory(file.getParent());
        }
    }

    @Override
    public void storeMembers(final Members committed) {
        members.set(committed);
        sync.wake();
    }

    @Override
    public Members members() {
        return members.get();
    }

    /**
     * Durably records which segments a repair keeps, before it deletes the others.
     *
     * @param newestKept the newest segment that the repair keeps
     * @param newestFound the newest segment on disk; future segments get higher numbers
     */
    void beforeRepair(final int newestKept, final int newestFound) throws IOException {
        if (newestKept < state.newestSegment || newestFound > state.highestSegment()) {
            state.noteSegment(newestFound);
            state.setLogEnd(Math.min(newestKept, state.newestSegment), state.syncedSegment,
                    state.keptIndex);
            write(true);
        }
    }

    /**
     * Durably records that the log ends at {@code lastIndex}, as the operator accepts the loss of
     * later entries.
     */
    void acceptLoss(final int newestSegment, final long lastIndex) throws IOException {
        state.setLogEnd(newestSegment, 0, Math.min(lastIndex, state.keptIndex));
        state.setStop(Stop.NONE, 0);
        state.hasEndFile = false;
        write(true);
    }

    /**
     * Records that the storage was opened once more, and waits until that is durable. The {@link
     * LogEndFile} of this run must exist.
     *
     * @param syncedSegment see {@link #syncedSegment}
     */
    void startRun(final PageCacheId cache, final int syncedSegment) throws IOException {
        state.countOpening(durability, cache);
        if (state.version > HardState.VERSION) {         // an earlier build may have marked it
            state.setUpgraded(state.version, upgradedLogVersion);
        }
        state.setLogEnd(state.newestSegment, syncedSegment, state.keptIndex);
        storedSequence = state.sequence;
        write(true);
        isStarted = true;
        sync = StorageThread.start("quorate-vote " + file, failure,
                () -> (isEachWriteSynced ? write(true) : syncIfNeeded()) || members.write());
    }

    /** Writes the newest state to both slots unless they hold it; returns whether it did. */
    private boolean write(final boolean isForced) throws IOException {
        final long sequence;
        final int logVersion;
        synchronized (state) {
            sequence = state.sequence;
            logVersion = state.logVersion();
            if (sequence == (isForced ? syncedSequence : writtenSequence)) {
                return false;
            }
            slots.prepare(state);
        }
        slots.write(isForced);
        isFormat2Written = logVersion == 2;
        writtenSequence = sequence;
        if (isForced) {
            isFormat2 = isFormat2Written;
            syncedSequence = sequence;
        }
        return true;
    }

    /** Syncs what the node's thread has written, if that is needed; returns whether it did. */
    private boolean syncIfNeeded() throws IOException {
        final long needed = mustSyncSequence;
        final long sequence = writtenSequence;
        if (syncedSequence >= needed || sequence < needed) {
            return false;
        }
        final boolean hasFormat2 = isFormat2Written;
        Disk.force(file);
        isFormat2 = hasFormat2;
        syncedSequence = sequence;
        return true;
    }

    @Override
    public long identity() {
        return state.identity;
    }

    @Override
    public int incarnation() {
        return state.incarnation;
    }

    @Override
    public long term() {
        return state.termAndVote.term();
    }

    @Override
    public int votedFor() {
        return state.termAndVote.votedFor();
    }

    @Override
    public long promiseNs() {
        return state.termAndVote.promiseNs();
    }

    @Override
    public void store(final long term, final int votedFor, final long promiseNs) {
        failure.check();
        final boolean entersBlock = LossTermFile.blockOf(term) > LossTermFile.blockOf(term());
        synchronized (state) {
            state.setTermAndVote(term, votedFor, promiseNs);
            storedSequence = state.sequence;
        }
        if (entersBlock) {
            mustSyncSequence = storedSequence;
        }
        save();
    }

    @Override
    public long lossTerm() {
        return state.lossTerm;
    }

    @Override
    public int logHolder() {
        return state.logHolder;
    }

    @Override
    public void storeLogHolder(final int memberId) {
        failure.check();
        synchronized (state) {
            state.setLogHolder(memberId);
            storedSequence = state.sequence;
        }
        save();
    }

    @Override
    public boolean markUpgraded(final int wireVersion) {
        failure.check();
        final int version = HardState.versionFor(wireVersion);
        if (state.version < version) {
            synchronized (state) {
                state.setUpgraded(version, upgradedLogVersion);
                storedSequence = state.sequence;
            }
            upgradedSequence = storedSequence;
            mustSyncSequence = storedSequence;
            save();
        }
        return syncedSequence >= upgradedSequence;
    }

    @Override
    public int markedVersion() {
        return state.markedWireVersion();
    }

    private void save() {
        if (!isEachWriteSynced) {
            writeToPageCache();
        }
        if (isEachWriteSynced || syncedSequence < mustSyncSequence) {
            sync.wake();
        }
    }

    /**
     * Writes both slots without a sync. If the process is killed during the call, one slot is
     * whole.
     */
    private void writeToPageCache() {
        try {
            write(false);
        } catch (final IOException e) {
            throw failure.set(e);
        }
    }

    @Override
    public boolean isFormat2() {
        return isFormat2;
    }

    @Override
    public int highestSegment() {
        return state.highestSegment();
    }

    @Override
    public int syncedSegment() {
        return state.syncedSegment;
    }

    /**
     * {@inheritDoc}
     *
     * <p>Votes do not wait until this is durable.
     */
    @Override
    public void onSegment(final int number, final long keptIndex) {
        synchronized (state) {
            state.setLogEnd(number, state.syncedSegment, Math.max(keptIndex, state.keptIndex));
        }
        if (isStarted) {                       // else startRun() writes it
            save();
        }
    }

    @Override
    public void onCommittedCut(final long keptIndex) {
        synchronized (state) {
            state.setLogEnd(state.newestSegment, state.syncedSegment,
                    Math.min(keptIndex, state.keptIndex));
            mustSyncSequence = state.sequence;
        }
        save();
        while (syncedSequence < mustSyncSequence && !isClosed) {
            failure.check();
            LockSupport.parkNanos(this, PAUSE_NS);
        }
    }

    @Override
    public void onSyncing(final long lastIndex, final long lastTerm) {
        if (isStarted) {
            markSyncing(lastIndex, lastTerm);
        }
    }

    /**
     * Records that a sync of earlier runs' data has begun. If that sync fails, the next start finds
     * this mark and writes the data again, or refuses a log that no longer holds that last
     * entry, since the kernel may drop what it failed to write. The mark itself needs no sync.
     */
    void markSyncing(final long lastIndex, final long lastTerm) {
        state.setSyncing(lastIndex, lastTerm);
        writeToPageCache();
    }

    @Override
    public void onLogSynced(final int newestSegment, final long lastIndex) {
        synchronized (state) {
            state.setLogEnd(newestSegment, newestSegment, state.keptIndex);
        }
        endIndex = lastIndex;
        isLogSynced = true;
    }

    @Override
    public boolean isDurable() {
        failure.check();
        return writtenSequence >= storedSequence && syncedSequence >= mustSyncSequence;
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
        if (isStarted && wasSound && isLogSynced) {
            markCleanStop();
        }
        CloseHelper.quietCloseAll(slots, directoryLock);
        if (wasSound) {
            failure.check();                 // the caller has not seen it yet
        }
    }

    private void markCleanStop() {
        try {
            state.setStop(Stop.CLEAN, endIndex);
            write(true);
        } catch (final IOException e) {
            failure.set(e);
        }
    }
}
