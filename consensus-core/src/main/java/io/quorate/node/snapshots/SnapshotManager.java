package io.quorate.node.snapshots;

import io.quorate.node.SnapshotPolicy;
import io.quorate.node.apply.Applier;
import io.quorate.port.Snapshot;
import io.quorate.port.Storage;
import io.quorate.raft.Raft;
import io.quorate.raft.SnapshotReader;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Takes snapshots of the applied state, drops the entries that a snapshot replaces, and restores a
 * snapshot after a restart or when the leader has sent one. All of it is done in slices, one in
 * each duty cycle.
 */
public final class SnapshotManager {
    private static final int RESTORED_BYTES = 64 << 10;  // restored in one cycle
    private static final int RETAINED = 4;    // newer snapshots that may be taken during a transfer

    private final SnapshotPolicy policy;
    private final Storage storage;
    private final Raft raft;
    private final Applier applier;
    private final SnapshotContents contents;
    private final SnapshotTaker taker;
    private final long[] recent = new long[RETAINED];    // last entries of the newest snapshots
    private int taken;
    private Snapshot restored;                           // null unless one is being restored
    private SnapshotReader reader;
    private boolean takesNone;                           // the state machine has no snapshots
    private volatile boolean isAsked;
    private boolean isOwed;                    // a requested snapshot was begun and is not finished
    private long owedIndex;                    // it must cover this entry
    private long newestIndex;
    private long bytesBefore;                         // bytes applied when the newest one was begun
    private long beganNs;
    private long purgedTo;

    public SnapshotManager(final SnapshotPolicy policy, final long clusterId, final Storage storage,
            final Raft raft, final Applier applier, final SnapshotContents contents,
            final CommittedState committed, final long nowNs) {
        this.policy = policy;
        this.storage = storage;
        this.raft = raft;
        this.applier = applier;
        this.contents = contents;
        taker = new SnapshotTaker(clusterId, storage.snapshots(), contents);
        beganNs = nowNs;
        if (committed.restore()) {
            raft.alreadyCommitted(applier.appliedIndex());
            noteNewest();
        } else if (storage.snapshots().newest() != null) {
            beginRestore();
        } else if (storage.log().firstIndex() > 1) {
            throw new IllegalStateException("the log begins with entry "
                    + storage.log().firstIndex() + " and no snapshot says what was before it; bring"
                    + " snapshots/ back as it was, or, if there are other members, move this one's"
                    + " directory away and let it rejoin");
        }
    }

    /** Requests a snapshot as soon as possible, whatever the policy says. Any thread. */
    public void ask() {
        isAsked = true;
    }

    /** Whether a snapshot was requested and can be begun now. */
    public boolean isAsked() {
        return isAsked && storage.snapshots().isReady();
    }

    /** Whether a snapshot is being restored. Nothing may be applied or queried then. */
    public boolean isRestoring() {
        return restored != null;
    }

    /** Whether the next cycle has work to do at once. */
    public boolean isBusy() {
        return isRestoring() || taker.isUnderWay() && taker.isBusy();
    }

    /** The last entry that the newest snapshot covers; 0 while there is none. */
    public long newestIndex() {
        return newestIndex;
    }

    /** Does the next slice of work. */
    public int doWork(final long nowNs) {
        storage.log().noteCommitted(raft.commitIndex());
        if (applier.appliedIndex() + 1 < storage.log().firstIndex() && isOutdated()) {
            beginRestore();
        }
        if (isRestoring()) {
            return restore();
        }
        if (taker.isUnderWay()) {
            final int work = taker.write() + noteNewest();
            isOwed &= taker.isUnderWay() || newestIndex < owedIndex;
            return work;
        }
        noteNewest();                    // the leader's snapshot may be ahead of this member
        if (isDue(nowNs) && applier.hasWholeFrames() && begin(nowNs)) {
            return 1;
        }
        return purge();
    }

    /** Closes the state machine's view of a snapshot that is not finished, as the node ends. */
    public void close() {
        if (taker.isUnderWay()) {
            taker.end();
        }
    }

    /** Whether there is a newer snapshot than the one that is being restored. */
    private boolean isOutdated() {
        return restored == null || restored != storage.snapshots().newest();
    }

    private void beginRestore() {
        endRestore();
        restored = storage.snapshots().newest();
        restored.retain();
        reader = new SnapshotReader(restored);
        if (taker.isUnderWay()) {
            taker.end();
        }
        contents.beginRestore();
        noteNewest();
    }

    private int restore() {
        int bytes = 0;
        while (bytes < RESTORED_BYTES) {
            if (!reader.next()) {
                applier.skipTo(restored.lastIndex(), configurationAsOf(restored.lastIndex()));
                bytesBefore = applier.appliedBytes();
                endRestore();
                return 1;
            }
            contents.restore(reader);
            bytes += reader.length();
        }
        return 1;
    }

    /** The configuration that the log had up to there; empty if it had none. */
    private DirectBuffer configurationAsOf(final long index) {
        return raft.compaction().configurationIndexAsOf(index) == 0 ? new UnsafeBuffer(new byte[0])
                : raft.compaction().configurationAsOf(index);
    }

    private void endRestore() {
        if (restored != null) {
            restored.release();
            restored = null;
            reader = null;
        }
    }

    private boolean isDue(final long nowNs) {
        return !takesNone && applier.appliedIndex() > newestIndex
                && applier.appliedIndex() <= raft.commitIndex()
                && !raft.compaction().isReceiving()
                && (isAsked || isOwed || policy.isDue(applier.appliedIndex() - newestIndex,
                        applier.appliedBytes() - bytesBefore, nowNs - beganNs))
                && storage.snapshots().isReady();
    }

    private boolean begin(final long nowNs) {
        if (isAsked) {
            isAsked = false;
            isOwed = true;                               // it is retried if the disk fails
            owedIndex = applier.appliedIndex();
        }
        beganNs = nowNs;
        bytesBefore = applier.appliedBytes();
        takesNone = !taker.begin(applier.appliedIndex(), raft.compaction());
        return !takesNone;
    }

    /** Notices a snapshot that has become durable, taken here or sent by the leader. */
    private int noteNewest() {
        final Snapshot newest = storage.snapshots().newest();
        if (newest == null || newest.lastIndex() == newestIndex) {
            return 0;
        }
        newestIndex = newest.lastIndex();
        recent[taken++ % RETAINED] = newestIndex;
        return 1;
    }

    /**
     * Drops the entries that the newest snapshot replaces. Some stay: those that the policy keeps
     * for short outages, and those that follow an older snapshot which is being sent to a peer. A
     * transfer that outlives {@value #RETAINED} newer snapshots is not waited for.
     */
    private int purge() {
        noteNewest();
        final long shipped = Math.max(raft.compaction().lowestShipped(), recent[taken % RETAINED]);
        final long purgeable = Math.min(Math.min(newestIndex - policy.keep(), shipped),
                Math.min(raft.durableIndex(), applier.appliedIndex()));
        if (purgeable <= purgedTo) {
            return 0;
        }
        purgedTo = purgeable;
        storage.log().purgeTo(purgeable);
        return 1;
    }
}
