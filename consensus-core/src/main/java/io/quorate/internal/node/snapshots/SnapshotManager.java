package io.quorate.internal.node.snapshots;

import io.quorate.internal.node.apply.Applier;
import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.node.status.CounterValues;
import io.quorate.internal.node.status.NodeLog;
import io.quorate.internal.raft.Compaction;
import io.quorate.internal.raft.Raft;
import io.quorate.node.NodeCounter;
import io.quorate.node.SnapshotPolicy;
import io.quorate.port.LogStorage;
import io.quorate.port.Snapshot;
import io.quorate.port.Storage;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Takes snapshots of the applied state, drops the entries that a snapshot replaces, and restores a
 * snapshot after a restart or when the leader has sent one. All of it is done in slices, one in
 * each duty cycle.
 *
 * <p>While commands arrive, a snapshot that nobody waits for is written slowly, so that they find
 * the processors free. It still gains on any load, as each applied byte lets it write several.
 *
 * <p>A snapshot is a sequence of blocks with a checksum each, written to a temporary file, synced
 * and renamed. Chronicle storage uses the same file format, because a snapshot needs none of a
 * queue's features.
 *
 * <p>A state machine writes records and gets the same records back, so the node can spread writing
 * and restoring over many cycles. With a byte stream each state machine would need its own framing.
 *
 * <p>A transfer is identified by last index, length and digest. The receiver acknowledges what it
 * has written, and another leader with the same snapshot continues there. Entries behind a snapshot
 * that is being sent stay in the leader's log, for at most four newer snapshots.
 *
 * <p>No snapshot is taken before the upgrade to the baseline version is applied, so that no older
 * format needs a writer.
 *
 * <p>A snapshot that finds no disk space, or that the state machine cannot give, is abandoned and
 * tried again later; the log is still complete.
 *
 * <p>A long record is stored in pieces and joined for the state machine, so no block and no duty
 * cycle grows with the state.
 *
 * <p>A member restores in slices of time and stores new entries in between, so no leader keeps its
 * log for it. Its acknowledgements say that it restores: it is then not made a voter, not chosen as
 * successor, and may be silent for longer.
 */
public final class SnapshotManager {
    private static final int RETAINED = 4;    // newer snapshots that may be taken during a transfer
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private final long clusterId;
    private final Storage storage;
    private final Raft raft;
    private final Applier applier;
    private final SnapshotTaker taker;
    private final SnapshotRestorer restorer;
    private final SnapshotSchedule schedule;
    private final SnapshotLoadProgress progress;
    private final long[] recent = new long[RETAINED];    // last entries of the newest snapshots
    private final StoredNodeState committed;
    private final NodeLog log;
    private int taken;
    private long begunIndex;                             // of the newest that was begun here
    private boolean takesNone;                           // the state machine has no snapshots
    private volatile boolean isAsked;
    private boolean isOwed;                    // a requested snapshot was begun and is not finished
    private long owedIndex;                    // it must cover this entry
    private long purgedTo;
    private long warnedTerm;                   // whose leader keeps this member from snapshots
    private boolean isPausing;                 // the snapshot is ahead of its pace

    SnapshotManager(final NodeDescription node, final Raft raft, final Applier applier,
            final SnapshotContents contents, final StoredNodeState committed) {
        final NanoClock clock = node.clocks.monotonic();
        clusterId = node.config.clusterId();
        storage = node.storage;
        log = node.log;
        this.committed = committed;
        this.raft = raft;
        this.applier = applier;
        taker = new SnapshotTaker(clusterId, storage.snapshots(), contents, log);
        restorer = new SnapshotRestorer(contents, clock);
        schedule = new SnapshotSchedule(node.snapshots,
                node.config.self() + (int) (clusterId % 1024), applier, clock.nanoTime());
        progress = new SnapshotLoadProgress(log);
        raft.compaction().watchRestore(() -> isRestoring() || isLogAhead());
        loadState();
    }

    /**
     * Loads the initial state: from the state machine's own store, or else from the newest
     * snapshot.
     */
    private void loadState() {
        if (newest() != null) {
            adopt(newest());
        }
        if (committed.restore(new StoreOriginCheck(clusterId, storage, raft))) {
            raft.alreadyCommitted(applier.appliedIndex());
            schedule.onContinued(storage.log());
        } else if (newest() != null) {
            beginRestore();
        } else if (storage.log().firstIndex() > 1) {
            throw new IllegalStateException("the log begins with entry "
                    + storage.log().firstIndex() + " and no snapshot covers the earlier entries;"
                    + " put the original snapshots/ back, or keep the directory and follow"
                    + " docs/operate/repair.md#damaged-data");
        } else if (committed.isStoreUnusable()) {
            committed.onRestoreBegun();
            restorer.clearState();               // it is ahead of the log that a repair has left
        }
    }

    /** Requests a snapshot as soon as possible, whatever the policy says. Any thread. */
    public void ask() {
        isAsked = true;
    }

    /** Whether a snapshot was requested and can be begun now. */
    public boolean isAsked() {
        return isAsked && hasNewState() && hasBaseline() && storage.snapshots().isReady();
    }

    /** Whether a snapshot is being restored. Nothing may be applied or queried then. */
    public boolean isRestoring() {
        return restorer.snapshot() != null;
    }

    /** Whether the next cycle has work to do at once. */
    boolean isBusy() {
        return isRestoring() || taker.isUnderWay() && taker.isBusy() && !isPausing;
    }

    /** Returns when a pause in writing ends, or {@code otherwiseNs} if that is earlier. */
    public long nextDeadlineNs(final long nowNs, final long otherwiseNs) {
        return isPausing && taker.isUnderWay() && nowNs + PAUSE_NS - otherwiseNs < 0
                ? nowNs + PAUSE_NS : otherwiseNs;
    }

    /** The last entry that the newest snapshot covers; 0 while there is none. */
    public long newestIndex() {
        return schedule.newestIndex();
    }

    /** The newest snapshot; null while there is none. */
    public Snapshot newest() {
        return storage.snapshots().newest();
    }

    /** The cluster id in the snapshots. */
    public long clusterId() {
        return clusterId;
    }

    /** The last entry that a snapshot would cover if it was begun now. */
    public long appliedIndex() {
        return applier.appliedIndex();
    }

    /** Returns how many bytes of the snapshot in progress are written; 0 if none is in progress. */
    public long writtenBytes() {
        return taker.writtenBytes();
    }

    /** Whether the state machine is known not to support snapshots. */
    public boolean takesNone() {
        return takesNone;
    }

    /** How far a snapshot is received or restored. */
    public SnapshotLoadProgress progress() {
        return progress;
    }

    /** Does the next slice of work. */
    int doWork(final long nowNs) {
        storage.log().noteCommitted(raft.commitIndex());
        if (isLogAhead() && isToRestore(storage.snapshots().newest())) {
            beginRestore();
        }
        noteProgress(nowNs);
        if (isRestoring()) {
            return restore();
        }
        if (taker.isUnderWay()) {
            isPausing = schedule.isAhead(taker.offeredBytes(), nowNs) && taker.isBusy()
                    && !isAwaited();
            final int work = (isPausing ? 0 : taker.write(nowNs)) + noteNewest();
            isOwed &= taker.isUnderWay() || newestIndex() < owedIndex;
            return work;
        }
        final int purged = purge();      // first, as under load one snapshot may follow another
        if (!isDue(nowNs)) {
            return purged;
        }
        if (!hasBaseline()) {
            warnOfOldLeader();
            return purged;
        }
        return applier.hasWholeFrames() && begin(nowNs) ? 1 : purged;
    }

    private boolean hasBaseline() {
        return raft.upgrade().hasBaselineAt(applier.appliedIndex());
    }

    /** Warns once for each leader that has committed entries without upgrading the log. */
    private void warnOfOldLeader() {
        if (warnedTerm != raft.term() && !raft.upgrade().hasBaselineAt(raft.lastIndex())
                && raft.compaction().termAt(raft.commitIndex()) == raft.term()) {
            warnedTerm = raft.term();
            log.warn("takes no snapshot, so its log grows, because member " + raft.leaderId()
                    + " leads with the formats of an old release; run \"quorate client FILE"
                    + " upgrade\", or let a member with the new build lead");
        }
    }

    private boolean isAwaited() {
        return isAsked || isOwed
                || raft.storedDamage().isRepairedBySnapshotOf(applier.appliedIndex());
    }

    private void noteProgress(final long nowNs) {
        if (raft.compaction().isReceiving()) {
            final Compaction.Reception coming = raft.compaction().reception();
            progress.onReceived(coming.lastIndex(), coming.written(), coming.length(), nowNs);
            return;
        }
        progress.onNoReception(newest());
        if (isRestoring()) {
            progress.onRestored(restorer.snapshot().lastIndex(), restorer.restoredBytes(),
                    restorer.snapshot().length(), nowNs);
        } else {
            progress.clear();
        }
    }

    /** Closes the state machine's view of a snapshot that is not finished, as the node ends. */
    void close() {
        if (taker.isUnderWay()) {
            taker.end();
        }
    }

    /** Whether a snapshot has replaced entries that are not applied. */
    private boolean isLogAhead() {
        return applier.appliedIndex() + 1 < storage.log().firstIndex();
    }

    /**
     * Returns whether to start restoring {@code newest}: its last entry is committed, and it is not
     * being restored already.
     */
    @SuppressWarnings("ReferenceEquality")       // identity is meant
    private boolean isToRestore(final Snapshot newest) {
        return newest != restorer.snapshot() && newest.lastIndex() <= raft.commitIndex();
    }

    private void beginRestore() {
        if (taker.isUnderWay()) {
            taker.end();
        }
        committed.onRestoreBegun();
        restorer.begin(storage.snapshots().newest());
        noteNewest();
    }

    private int restore() {
        if (restorer.restoreSlice()) {
            final long index = restorer.snapshot().lastIndex();
            applier.skipTo(index, configurationAsOf(index));
            schedule.onRestored();
            restorer.end();
            progress.clear();
        }
        return 1;
    }

    /** Returns the encoded configuration in effect at {@code index}; empty if the log had none. */
    private DirectBuffer configurationAsOf(final long index) {
        return raft.compaction().configurationIndexAsOf(index) == 0 ? new UnsafeBuffer(new byte[0])
                : raft.compaction().configurationAsOf(index);
    }

    /** Whether a snapshot would be newer than the newest, or replace a damaged one. */
    private boolean hasNewState() {
        return !takesNone && (applier.appliedIndex() > newestIndex()
                || applier.appliedIndex() == newestIndex()
                        && raft.storedDamage().isSnapshotDamaged()
                        && storage.snapshots().canReplaceNewest());
    }

    private boolean isDue(final long nowNs) {
        return hasNewState() && applier.appliedIndex() <= raft.commitIndex()
                && !raft.compaction().isReceiving()
                && (isAsked || isWanted(nowNs)) && storage.snapshots().isReady();
    }

    private boolean isWanted(final long nowNs) {
        if (taker.hasFailed()) {
            return taker.isRetryDue(nowNs);
        }
        return isOwed || schedule.isDue(nowNs)
                || raft.storedDamage().isRepairedBySnapshotOf(applier.appliedIndex());
    }

    private boolean begin(final long nowNs) {
        if (isAsked) {
            isAsked = false;
            isOwed = true;                               // it is retried if the disk fails
            owedIndex = applier.appliedIndex();
        }
        schedule.onBegun(nowNs);
        begunIndex = applier.appliedIndex();
        takesNone = !taker.begin(begunIndex, raft, nowNs);
        return !takesNone;
    }

    /** Notices a snapshot that has become durable, taken here or sent by the leader. */
    private int noteNewest() {
        final Snapshot newest = storage.snapshots().newest();
        if (newest == null || newest.lastIndex() == newestIndex()) {
            return 0;
        }
        adopt(newest);
        log.info("has ", newest.lastIndex() == begunIndex ? "taken" : "received",
                " a snapshot up to entry ", newest.lastIndex());
        return 1;
    }

    private void adopt(final Snapshot newest) {
        schedule.onNewest(newest);
        taker.forgetFailures();
        recent[taken++ % RETAINED] = newest.lastIndex();
    }

    /**
     * Purges the log entries that the newest snapshot covers. Keeps a reserve for followers that
     * lag, and the entries that a peer needs after the snapshot it is being sent. That peer's
     * entries are kept only until {@link #RETAINED} newer snapshots exist.
     */
    private int purge() {
        noteNewest();
        final long inTransfer = Math.max(raft.compaction().lowestIndexInTransfer(),
                recent[taken % RETAINED]);
        final long purgeable = Math.min(Math.min(schedule.purgeableIndex(), inTransfer),
                Math.min(raft.durableIndex(), applier.appliedIndex()));
        if (purgeable <= purgedTo) {
            return 0;
        }
        purgedTo = purgeable;
        storage.log().purgeTo(purgeable);
        return 1;
    }

    /** Measures what was applied since the newest snapshot, and asks the policy what follows. */
    private static final class SnapshotSchedule {
        private static final int RUN_BYTES = 1 << 20;
        private static final long NS_PER_BYTE = 32;          // 31 MB/s
        private static final int BYTES_PER_APPLIED = 4;
        private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(100);
        private static final double GOLDEN_RATIO = 1.618033988749895;

        private final SnapshotPolicy policy;
        private final Applier applier;
        private final double phase;              // of this member, from 0 to 1
        private long turnIndex;                  // its next turn; 0 while a snapshot is far off
        private long newestIndex;
        private long newestBytes;
        private long indexBefore;                // applied when the last one was begun or restored
        private long bytesBefore;                // likewise
        private long beganNs;
        private long seenIndex;                  // applied at the last look
        private long appliedNs;                  // when that had last risen
        private long entryBytes;                 // the mean, of the entries before the last one
        private long keep;

        SnapshotSchedule(final SnapshotPolicy policy, final int place, final Applier applier,
                final long nowNs) {
            this.policy = policy;
            // These multiples keep nearby places far apart, however many there are.
            phase = Math.abs(place) * GOLDEN_RATIO % 1;
            this.applier = applier;
            beganNs = nowNs;
        }

        /** The last entry that the newest snapshot covers; 0 while there is none. */
        long newestIndex() {
            return newestIndex;
        }

        /** Returns the highest index that the policy allows to purge from the log. */
        long purgeableIndex() {
            return newestIndex - keep;
        }

        /**
         * In the last quarter before an automatic limit, a member takes its snapshot at its own
         * place in a grid of indexes. All members share that grid, whenever they have started.
         */
        boolean isDue(final long nowNs) {
            final long entries = applier.appliedIndex() - newestIndex;
            final long bytes = applier.appliedBytes() - bytesBefore;
            if (turnIndex == 0 && policy.isDue(ahead(entries, policy.scaling().entries()),
                    ahead(bytes, policy.scaling().bytes()), 0, newestBytes)) {
                final long grid = Long.highestOneBit(Math.max(1, entries / 3));
                turnIndex = applier.appliedIndex()
                        + Math.floorMod((long) (phase * grid) - applier.appliedIndex(), grid);
            }
            return turnIndex > 0 && applier.appliedIndex() >= turnIndex
                    || policy.isDue(entries, bytes, nowNs - beganNs, newestBytes);
        }

        private static long ahead(final long count, final boolean isAutomatic) {
            return isAutomatic ? count + count / 3 : count;
        }

        /** Whether a snapshot with so many bytes written should give way to the commands. */
        boolean isAhead(final long bytes, final long nowNs) {
            appliedNs = applier.appliedIndex() == seenIndex ? appliedNs : nowNs;
            seenIndex = applier.appliedIndex();
            return nowNs - appliedNs < IDLE_NS && bytes > (nowNs - beganNs) / NS_PER_BYTE
                    + BYTES_PER_APPLIED * (applier.appliedBytes() - bytesBefore);
        }

        /** Records that a snapshot of the applied state has begun. */
        void onBegun(final long nowNs) {
            if (applier.appliedIndex() > indexBefore) {
                entryBytes = (applier.appliedBytes() - bytesBefore)
                        / (applier.appliedIndex() - indexBefore);
            }
            beganNs = nowNs;
            appliedNs = nowNs;
            onRestored();
        }

        /** Records that the applied state was just restored from a snapshot. */
        void onRestored() {
            turnIndex = 0;
            indexBefore = applier.appliedIndex();
            bytesBefore = applier.appliedBytes();
        }

        /**
         * Initializes the counts when a persistent state machine resumes from its own store.
         * Entries between the snapshot and the store's index count as applied.
         */
        void onContinued(final LogStorage log) {
            final UnsafeBuffer run = new UnsafeBuffer(0, 0);
            indexBefore = Math.max(newestIndex, log.firstIndex() - 1);
            long index = indexBefore;
            while (index < applier.appliedIndex()) {
                index = log.read(index + 1, applier.appliedIndex(), RUN_BYTES, run);
                bytesBefore -= run.capacity();
            }
        }

        /** Records that a new snapshot has become durable. */
        void onNewest(final Snapshot newest) {
            newestIndex = newest.lastIndex();
            newestBytes = newest.length();
            keep = policy.keep(entryBytes, newestBytes);
        }
    }

    /**
     * Tells how far a member is with a snapshot that it receives or restores: in its counters, and
     * every five seconds in its log.
     */
    public static final class SnapshotLoadProgress {
        private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);
        private static final long MIB = 1 << 20;

        private final NodeLog log;
        private long length;                                 // 0 while there is no such snapshot
        private long received;
        private long restored;
        private long dueNs;
        private long receivingIndex;                         // 0 unless one is being received
        private long abandonedIndex;                         // so that retries do not flood the log

        SnapshotLoadProgress(final NodeLog log) {
            this.log = log;
        }

        /** Records how many bytes of the leader's snapshot are written here. */
        void onReceived(final long lastIndex, final long done, final long of, final long nowNs) {
            report("is receiving", lastIndex, done, of, nowNs);
            received = done;
            restored = 0;
            receivingIndex = lastIndex;
        }

        /** Records that none is being received, and warns if the last one is not in the store. */
        void onNoReception(final Snapshot newest) {
            if (receivingIndex != 0 && receivingIndex != abandonedIndex
                    && (newest == null || newest.lastIndex() < receivingIndex)) {
                abandonedIndex = receivingIndex;
                log.warn("has abandoned a snapshot that its leader was sending");
            }
            receivingIndex = 0;
        }

        /** Records how many bytes of a snapshot are restored. */
        void onRestored(final long lastIndex, final long done, final long of, final long nowNs) {
            report("is restoring", lastIndex, done, of, nowNs);
            received = of;
            restored = done;
        }

        /** Records that no snapshot is being received or restored. */
        void clear() {
            length = 0;
            received = 0;
            restored = 0;
        }

        private void report(final String verb, final long lastIndex, final long done, final long of,
                final long nowNs) {
            if (length == 0) {
                dueNs = nowNs + INTERVAL_NS;
            } else if (nowNs - dueNs >= 0) {
                dueNs = nowNs + INTERVAL_NS;
                log.info(verb + " a snapshot up to entry " + lastIndex + ": " + 100 * done / of
                        + " % of " + (of < MIB ? of + " bytes" : of / MIB + " MiB"));
            }
            length = of;
        }

        /** Sets the counters. */
        public void publish(final CounterValues counters) {
            counters.set(NodeCounter.SNAPSHOT_LOADING_BYTES, length);
            counters.set(NodeCounter.SNAPSHOT_RECEIVED_BYTES, received);
            counters.set(NodeCounter.SNAPSHOT_RESTORED_BYTES, restored);
        }
    }
}
