package io.quorate.storage.segment;

import io.quorate.internal.disk.Identity;
import io.quorate.internal.files.FileErrorMessages;
import io.quorate.internal.threads.Uninterrupted;
import io.quorate.port.Durability;
import io.quorate.port.LogStorage;
import io.quorate.port.Remains;
import io.quorate.port.Storage;
import io.quorate.port.StorageException;
import io.quorate.port.StorageFactory;
import io.quorate.port.StorageFactory.Settings;
import io.quorate.port.StorageInspection;
import io.quorate.storage.segment.HardState.Stop;
import io.quorate.wire.EntryFrame;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Function;
import org.agrona.CloseHelper;

/**
 * Opens a member's directory: a segmented log, the snapshots and the hard state. It checks
 * everything that could be a reason to refuse before it changes anything.
 */
public final class SegmentedStorage {
    private final Settings settings;
    private final String name;
    private final Function<StorageDirectory, PageCacheId> pageCache;
    private final Opening opening;
    private final StorageDirectory directory;
    private final Segments segments;
    private int repairedHistory;

    SegmentedStorage(final Settings settings, final String name, final Segments.Opener opener,
            final Function<StorageDirectory, PageCacheId> pageCache, final Opening opening) {
        this.settings = settings;
        this.name = name;
        this.pageCache = pageCache;
        this.opening = opening;
        this.directory = new StorageDirectory(settings.directory());
        this.segments = opener.open(directory.log(), settings.segmentBytes(),
                settings.durability());
    }

    /**
     * Opens existing storage or, if the settings allow it, creates new storage.
     *
     * @param name name of the kind of storage, at most 16 letters; a directory keeps its kind
     * @param opener opens the segments of the log
     * @throws StorageException as described at {@link io.quorate.port.StorageFactory#open}
     */
    public static Storage open(final Settings settings, final String name,
            final Segments.Opener opener) {
        return new SegmentedStorage(settings, name, opener, PageCacheId::of, Opening.AS_IT_IS)
                .open();
    }

    /**
     * Opens what is left of damaged storage.
     *
     * @throws StorageException as described at {@link
     *         io.quorate.port.StorageFactory#openDespiteLoss}
     */
    public static Storage openDespiteLoss(final Settings settings, final String name,
            final Segments.Opener opener) {
        return new SegmentedStorage(settings, name, opener, PageCacheId::of, Opening.DESPITE_LOSS)
                .open();
    }

    /** See {@link io.quorate.port.StorageFactory#openForRepair}. */
    public static Storage openForRepair(final Settings settings, final String name,
            final Segments.Opener opener, final int history) {
        return new SegmentedStorage(settings, name, opener, PageCacheId::of, Opening.FOR_REPAIR)
                .inHistory(history).open();
    }

    /** Sets the count of recoveries that a repair records. */
    SegmentedStorage inHistory(final int history) {
        repairedHistory = history;
        return this;
    }

    /** See {@link io.quorate.port.StorageFactory#examine}. */
    public static Remains examine(final Settings settings, final String name,
            final Segments.Opener opener) {
        return new SegmentedStorage(settings, name, opener, PageCacheId::of, Opening.DESPITE_LOSS)
                .examine();
    }

    /**
     * Reports what {@link #openDespiteLoss} would keep and drop. Changes nothing.
     *
     * @throws StorageException as described at {@link io.quorate.port.StorageFactory#inspect}
     */
    public static StorageInspection inspect(final Settings settings, final String name,
            final Segments.Opener opener) {
        return examine(settings, name, opener).requireUsable();
    }

    /**
     * The name of the kind of storage that a directory has.
     *
     * @return null if it holds no storage, or none that can be read; opening it tells why
     */
    public static String nameOf(final Path directory) {
        try {
            return HardStateSlots.read(new StorageDirectory(directory).hardState()).storageName();
        } catch (final IOException | StorageException e) {
            return null;
        }
    }

    /**
     * Opens the storage on a thread of its own, as an interrupt of the caller would close the
     * files.
     */
    Storage open() {
        checkUnlocked();
        return Uninterrupted.onNewThread("quorate-open " + settings.directory(),
                this::lockAndOpen);
    }

    /** Reads the storage on a thread of its own, like {@link #open()}. */
    Remains examine() {
        checkSettings();
        return Uninterrupted.onNewThread("quorate-inspect " + settings.directory(), () -> {
            try (directory) {
                if (directory.isNew()) {
                    throw refusal("does not contain a member's data; check the directory setting");
                }
                directory.lockToRead();
                return examineLocked();
            } catch (final IOException e) {
                throw unusable(e);
            }
        });
    }

    private Remains examineLocked() throws IOException {
        final HardState state = HardStateSlots.read(directory.hardState());
        checkOwner(state);
        if (LocalizedFileNameMigration.isPending(directory.log(), directory.snapshots())) {
            throw refusal("has files with digits of another locale in their names, which must be"
                    + " renamed before they can be read; try to start the member once, which"
                    + " renames them");
        }
        final PageCacheId cache = pageCache.apply(directory);
        try (StorageScan scan = new StorageScan(directory, segments, state, Opening.AS_IT_IS)) {
            scan.read(cache);
            return remains(state, scan, scan.inspection(null), null);
        } catch (final StorageException refusal) {
            return examineDespiteLoss(state, cache, refusal.getMessage());
        }
    }

    private Remains examineDespiteLoss(final HardState state, final PageCacheId cache,
            final String refusal) throws IOException {
        try (StorageScan scan = new StorageScan(directory, segments, state, Opening.DESPITE_LOSS)) {
            final String whyUnusable = damageIn(scan, cache);
            return remains(state, scan, whyUnusable == null ? scan.inspection(refusal) : null,
                    whyUnusable);
        }
    }

    /** Reads everything, and returns the damage that stops the scan; null if there is none. */
    private static String damageIn(final StorageScan scan, final PageCacheId cache)
            throws IOException {
        try {
            scan.read(cache);
            return null;
        } catch (final StorageException e) {
            if (!e.isDamage()) {
                throw e;
            }
            return e.getMessage();
        }
    }

    private Remains remains(final HardState state, final StorageScan scan,
            final StorageInspection inspection, final String whyUnusable) throws IOException {
        return new Remains(state.identity, state.termAndVote.term(), state.markedWireVersion(),
                scan.configurations(), new MembersFile(directory.hardState()).get(), inspection,
                whyUnusable);
    }

    /** Makes all checks that need no lock on the directory. Changes nothing. */
    void checkUnlocked() {
        checkSettings();
        try {
            requireBootstrap(directory.isNew());
        } catch (final IOException e) {
            throw unusable(e);
        }
    }

    /**
     * Locks the directory and opens the storage. Repeats the checks under the lock, as another
     * process may have changed the directory.
     */
    Storage lockAndOpen() {
        try {
            directory.lock();
            final boolean isNew = directory.isNew();
            requireBootstrap(isNew);
            return openLocked(isNew);
        } catch (final IOException e) {
            directory.close();
            throw unusable(e);
        } catch (final RuntimeException | Error e) {
            directory.close();
            throw e;
        }
    }

    private StorageException unusable(final IOException reason) {
        final String remedy = FailureLatch.remedy(reason, settings.durability());
        return new StorageException("the storage in " + settings.directory()
                + " cannot be opened (" + FileErrorMessages.describe(reason) + "); " + remedy,
                reason);
    }

    private void requireBootstrap(final boolean isNew) {
        if (isNew && !settings.isBootstrap()) {
            throw new StorageException(settings.directory() + " does not contain a member's data;"
                    + " check the directory setting");
        }
    }

    private void checkSettings() {
        if (settings.durability() == Durability.MEMORY) {
            throw new StorageException("storage = " + name + " keeps its log on disk, so"
                    + " durability = memory is not possible; choose page-cache or fsync, or"
                    + " storage = memory");
        }
        final int longest = segments.maxBatchLength() - Batch.HEADER_LENGTH
                - EntryFrame.HEADER_LENGTH - EntryFrame.ALIGNMENT;
        if (settings.maxPayloadLength() > longest) {
            throw new StorageException("segments of " + settings.segmentBytes() + " bytes hold"
                    + " payloads of at most " + longest + " bytes with storage = " + name + ", not "
                    + settings.maxPayloadLength() + "; choose larger segments, such as segment = "
                    + StorageFactory.segmentBytesFor(settings.maxPayloadLength()) / 1024 + "KiB");
        }
    }

    private Storage openLocked(final boolean isNew) throws IOException {
        if (isNew) {
            directory.prepare();
            FileErrorMessages.on(directory.hardState(),
                    () -> HardStateSlots.create(directory.hardState(), newState()));
        }
        final HardStateFile votes = new HardStateFile(directory.hardState(), settings.durability(),
                segments.reusesFiles() ? 2 : 1, directory);
        final StorageScan scan = new StorageScan(directory, segments, votes.state(), opening);
        LogStorage log = null;
        FileSnapshotStore files = null;
        try {
            checkOwner(votes.state());
            directory.makePrivate();
            LocalizedFileNameMigration.rename(directory.log(), directory.snapshots());
            final PageCacheId cache = pageCache.apply(directory);
            if (opening == Opening.FOR_REPAIR) {
                beginRepair(votes, cache);
            }
            scan.read(cache);
            directory.syncNames();
            final int synced = repair(scan, votes);
            log = SegmentedLog.open(scan.log(), segments, new LogSettings(votes.identity(),
                    settings.durability(), settings.maxPayloadLength(),
                    directory.log().toString()), votes,
                    LogEndFile.create(directory.logEnd(), votes.identity(), scan.marks()));
            files = scan.snapshots().repair(settings.durability());
            votes.startRun(cache, synced);
            HostBootId.onRunStarted(directory.hardState(), votes.state());
            return new Storage(log, votes, files);
        } catch (final IOException | RuntimeException | Error e) {
            CloseHelper.quietCloseAll(files, log, scan, votes);
            throw e;
        }
    }

    /** Marks the storage, and sets all data aside if no part of it can be used. */
    private void beginRepair(final HardStateFile votes, final PageCacheId cache)
            throws IOException {
        final boolean isUsable;
        try (StorageScan scan = new StorageScan(directory, segments, votes.state(), opening)) {
            isUsable = damageIn(scan, cache) == null && !scan.lacksSnapshot();
        }
        votes.beginRepair(repairedHistory);
        if (!isUsable) {
            StorageLogger.warn("no part of the log and the snapshots can be used, so they are set"
                    + " aside in " + directory.setDataAside());
        }
    }

    /**
     * Removes what is not part of the log, and syncs what may not be on the disk.
     *
     * @return the segment number up to which all segments are synced
     */
    private int repair(final StorageScan scan, final HardStateFile votes) throws IOException {
        final HardState before = votes.state().copy();
        final LogRecovery recovery = scan.log();
        final SegmentRepair repair = recovery.repairs();
        if (opening == Opening.DESPITE_LOSS) {
            votes.raiseTermAfterLoss(Math.max(recovery.lastTerm(), scan.snapshots().highestTerm()));
        }
        if (scan.isEndInDoubt()) {
            votes.doubtEnd();
        }
        scan.losses().forEach(loss -> StorageLogger.warn(loss.description()));
        final int unsynced = rewrite(repair, recovery, before);
        if (opening.isLossAccepted()) {
            votes.acceptLoss(recovery.newestKept(), recovery.lastIndex());
        }
        votes.beforeRepair(recovery.newestKept(), recovery.newestFound());
        if (before.usedPageCache && before.stop != Stop.CLEAN) {
            votes.markSyncing(recovery.lastIndex(), recovery.lastTerm());
        }
        scan.snapshots().sync(before);
        repair.clean();
        if (isSynced()) {
            repair.force(unsynced);
        }
        if (recovery.removeDamagedStart()) {
            scan.readLog();
        }
        return isSynced() ? recovery.newestKept() : Math.min(unsynced - 1, recovery.newestKept());
    }

    private boolean isSynced() {
        return settings.durability() == Durability.FSYNC;
    }

    /**
     * Writes again what may be missing on the disk after a failed sync.
     *
     * @return the number of the first segment that may not be on the disk
     */
    private static int rewrite(final SegmentRepair repair, final LogRecovery recovery,
            final HardState before) throws IOException {
        if (before.stop == Stop.CLEAN) {
            return recovery.newestKept() + 1;
        }
        if (!before.usedPageCache) {
            return repair.rewriteAfter(recovery.confirmedDurable());
        }
        final int unsynced = before.syncedSegment + 1;
        if (before.stop == Stop.SYNCING) {
            repair.rewrite(unsynced, 0);
        }
        return unsynced;
    }

    private HardState newState() {
        final HardState state = new HardState();
        state.setOwner(settings.clusterId(), settings.memberId(), Identity.draw(), name);
        return state;
    }

    private void checkOwner(final HardState state) {
        if (state.clusterId != settings.clusterId()) {
            throw refusal("belongs to cluster " + state.clusterId + ", not to "
                    + settings.clusterId() + "; check the settings cluster.id and directory");
        }
        if (state.memberId != settings.memberId()) {
            throw refusal("belongs to member " + state.memberId + ", not to "
                    + settings.memberId() + "; check the settings member.id and directory");
        }
        if (!state.storageName().equals(name)) {
            throw refusal("was created with storage = " + state.storageName() + ", not " + name
                    + "; check the settings storage and directory");
        }
    }

    private StorageException refusal(final String reason) {
        return new StorageException(settings.directory() + " " + reason);
    }
}
