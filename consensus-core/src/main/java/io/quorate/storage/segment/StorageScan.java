package io.quorate.storage.segment;

import io.quorate.internal.raft.SnapshotBlockReader;
import io.quorate.port.StorageException;
import io.quorate.port.StorageInspection;
import io.quorate.port.StorageInspection.Loss;
import io.quorate.storage.segment.HardState.Stop;
import io.quorate.storage.segment.PageCacheId.Fate;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * Reads the snapshots and the log of a locked directory, and finds every reason to refuse them.
 * Changes nothing on disk.
 */
final class StorageScan implements AutoCloseable {
    private final StorageDirectory directory;
    private final Segments segments;
    private final HardState state;
    private final Opening opening;
    private final SnapshotDirectory snapshots;
    private PreviousRunInfo lastRun;
    private LogRecovery log;
    private Fate fate;
    private LogEndFile.Marks marks;          // of the last run; null if there are none

    /** Prepares to read what the run has left that wrote {@code state}. */
    StorageScan(final StorageDirectory directory, final Segments segments, final HardState state,
            final Opening opening) {
        this.directory = directory;
        this.segments = segments;
        this.state = state;
        this.opening = opening;
        snapshots = new SnapshotDirectory(directory.snapshots(), state.clusterId, opening);
    }

    SnapshotDirectory snapshots() {
        return snapshots;
    }

    LogRecovery log() {
        return log;
    }

    /**
     * Reads everything.
     *
     * @param cache the page cache through which the directory is read now
     * @throws StorageException if the member may have lost what it acknowledged, unless the
     *         operator accepts that; or if nothing can be used
     */
    void read(final PageCacheId cache) throws IOException {
        fate = state.stop == Stop.CLEAN ? Fate.KEPT
                : cache.fateOfLastRun(directory.hardState(), state);
        if (state.usedPageCache && !opening.isLossAccepted()) {
            requirePageCache(cache);
        }
        snapshots.scan();
        if (Files.notExists(directory.log())) {
            throw StorageException.ofDamage(directory.log() + " is missing; nothing was changed");
        }
        marks = state.hasEndFile ? LogEndFile.read(directory.logEnd(), state.identity) : null;
        lastRun = lastRun();
        readLog();
        snapshots.requireNoGap(log.firstIndex(), log.lastIndex());
        if (!opening.isLossAccepted()) {
            requireSyncedEnd();
            requireExpectedEnd();
            requireMarks();
        }
    }

    /** Reads the log, or reads it again after one of its files was replaced. */
    void readLog() throws IOException {
        if (log != null) {
            log.close();
        }
        log = new LogRecovery(segments, state.identity, opening, lastRun);
        log.scan();
    }

    private boolean isPageCacheGone() {
        return fate == Fate.REMOUNTED || fate == Fate.REBOOTED;
    }

    private void requirePageCache(final PageCacheId cache) {
        if (!isPageCacheGone()) {
            return;
        }
        final String since = fate == Fate.REMOUNTED
                ? " before its volume was mounted again or copied"
                : HostBootId.isOfKernel(cache.boot()) ? " before the host was restarted"
                : ", and neither boot id nor clocks rule out a restart of the host";
        throw new StorageException(directory.path() + " was last used with durability = page-cache"
                + " and not closed" + since + ", so the last writes that this member acknowledged"
                + " may be lost; nothing was changed");
    }

    /**
     * Where the fate of the page cache is unknown, a bad batch counts as damage. It may have been
     * acknowledged, so only an operator may drop it.
     */
    private PreviousRunInfo lastRun() {
        return new PreviousRunInfo(state.logVersion() == 2, isPageCacheGone(),
                keptIndex() > snapshots.lastIndex() ? keptIndex() : 0,
                state.stop == Stop.CLEAN ? state.endIndex : Long.MAX_VALUE,
                snapshots.lastIndex(), snapshots.lastTerm());
    }

    private long keptIndex() {
        return Math.max(state.keptIndex, marks == null ? 0 : marks.keptIndex());
    }

    /** Whether the marks name the last entry that this member may have acknowledged. */
    private boolean isEndKnown() {
        return marks != null && !isPageCacheGone();
    }

    /** The last entry that the log is known to have had. */
    private long expectedEnd() {
        return Math.max(Math.max(keptIndex(), isEndKnown() ? marks.endIndex() : 0),
                state.stop == Stop.NONE ? 0 : state.endIndex);
    }

    /** Entries that this one had replaced may have come back, so the index alone does not tell. */
    private boolean lacks(final long index, final long term) {
        return index > snapshots.lastIndex() && !log.holds(index, term);
    }

    private boolean lacksKnownEnd() {
        return isEndKnown() && lacks(marks.endIndex(), marks.endTerm());
    }

    /**
     * Whether acknowledged entries could be missing although {@link #read} has found nothing wrong.
     * One disk cannot tell a batch that it has lost from one that a power failure has interrupted.
     */
    boolean isEndInDoubt() {
        return !opening.isLossAccepted() && state.incarnation > 0 && isPageCacheGone();
    }

    /** Only the marks tell where a killed member's log has ended. */
    private boolean hasLostMarks() {
        return state.hasEndFile && marks == null && state.stop != Stop.CLEAN && !isPageCacheGone();
    }

    private void requireMarks() {
        if (hasLostMarks()) {
            throw StorageException.ofDamage(lostMarks() + "; nothing was changed");
        }
    }

    private String lostMarks() {
        return directory.logEnd() + " is missing or damaged, so nothing shows whether the log had"
                + " entries after " + log.lastIndex();
    }

    /** The marks with which the next run begins. */
    LogEndFile.Marks marks() {
        return new LogEndFile.Marks(log.lastIndex(), log.lastTerm(),
                Math.min(keptIndex(), Math.max(log.lastIndex(), snapshots.lastIndex())));
    }

    /** Checks that the log goes as far as the hard state and the marks say. */
    private void requireExpectedEnd() {
        final long end = expectedEnd();
        final long found = Math.max(log.lastIndex(), snapshots.lastIndex());
        if (log.newestFound() >= state.newestSegment && found >= end && !lacksKnownEnd()) {
            return;
        }
        final String known = found < end ? "it had reached at least entry " + end
                : lacksKnownEnd() ? "it lacks entry " + marks.endIndex() + " of term "
                        + marks.endTerm() : "there may have been more entries";
        throw StorageException.ofDamage((state.newestSegment == 0 || log.has(state.newestSegment)
                ? directory.log() + " is truncated"
                : segments.fileOf(state.newestSegment) + " is missing")
                + ": the log ends with entry " + found + ", but " + known
                + "; nothing was changed");
    }

    /** Whether the entry is missing with which the log ended when a sync began. */
    private boolean lacksSyncedEnd() {
        return state.endTerm != 0 && lacks(state.endIndex, state.endTerm);
    }

    private void requireSyncedEnd() {
        if (lacksSyncedEnd()) {
            throw new StorageException(directory.log() + " lost its last entries in a failed sync:"
                    + " the log ends with entry " + log.lastIndex() + ", but it had reached entry "
                    + state.endIndex + " of term " + state.endTerm + "; nothing was changed");
        }
    }

    /** Whether the log begins after entries that no snapshot covers. */
    boolean lacksSnapshot() {
        return snapshots.newest() == null && log.firstIndex() > 1;
    }

    /** The encoded configurations that were read, newest first, even if {@link #read} failed. */
    List<DirectBuffer> configurations() {
        final List<DirectBuffer> found = new ArrayList<>();
        if (log != null && (snapshots.newest() == null
                || log.holds(snapshots.lastIndex(), snapshots.lastTerm()))) {
            found.addAll(log.configurationsAfter(snapshots.lastIndex()));
        }
        if (snapshots.newest() != null) {
            found.add(SnapshotBlockReader.configuration(snapshots.newest()));
        }
        return found;
    }

    /** The bytes that a repair drops. */
    List<Loss> losses() {
        final List<Loss> losses = new ArrayList<>(snapshots.losses());
        losses.addAll(log.losses());
        if (hasLostMarks()) {
            losses.add(new Loss(directory.logEnd(), log.lastIndex() + 1, 0,
                    lostMarks() + "; check the disk"));
        }
        return losses;
    }

    /**
     * Sums up what a repair keeps and drops.
     *
     * @param refusal why the directory does not open by itself; null if it does
     */
    StorageInspection inspection(final String refusal) {
        final long index = snapshots.lastIndex();
        final long term = snapshots.lastTerm();
        final boolean isLogKept = index == 0 || log.holds(index, term);
        final long lastIndex = isLogKept ? log.lastIndex() : index;
        final List<Loss> losses = losses();
        if (lacksSyncedEnd() && state.endIndex <= lastIndex) {
            losses.add(replaced(state.endIndex, state.endTerm));
        } else if (lacksKnownEnd() && marks.endIndex() <= lastIndex) {
            losses.add(replaced(marks.endIndex(), marks.endTerm()));
        }
        final long reachedIndex = losses.stream().mapToLong(Loss::lastIndex)
                .reduce(Math.max(lastIndex, expectedEnd()), Math::max);
        return new StorageInspection(index, term, isLogKept ? log.firstIndex() : index + 1,
                lastIndex, isLogKept ? log.lastTerm() : term,
                isLogKept ? log.termBeforeLast() : term, reachedIndex, refusal, losses);
    }

    private Loss replaced(final long index, final long term) {
        return new Loss(directory.log(), index, index, "entry " + index + " of term " + term
                + " is lost, and possibly some entries before it; the log holds older entries in"
                + " their place");
    }

    /** Closes all files. Call it if no storage is opened from them. */
    @Override
    public void close() {
        if (log != null) {
            log.close();
        }
        if (snapshots.newest() != null) {
            snapshots.newest().close();
        }
    }
}
