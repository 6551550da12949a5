package io.quorate.node.snapshots;

import io.quorate.node.SnapshotPolicy;
import io.quorate.node.apply.Applier;
import io.quorate.node.events.Notices;
import io.quorate.port.Snapshot;
import io.quorate.port.Storage;
import io.quorate.raft.Compaction;
import io.quorate.raft.Raft;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Takes snapshots of the applied state, drops the entries that a snapshot replaces, and restores a
 * snapshot after a restart or when the leader has sent one. All of it is done in slices, one in
 * each duty cycle.
 */
public final class SnapshotManager {
    private static final int RETAINED = 4;    // newer snapshots that may be taken during a transfer

    private final SnapshotPolicy policy;
    private final Storage storage;
    private final Raft raft;
    private final Applier applier;
    private final SnapshotTaker taker;
    private final SnapshotRestorer restorer;
    private final ProgressReport reception;
    private final long[] recent = new long[RETAINED];    // last entries of the newest snapshots
    private int taken;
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
            final NanoClock clock, final Notices notices) {
        this.policy = policy;
        this.storage = storage;
        this.raft = raft;
        this.applier = applier;
        taker = new SnapshotTaker(clusterId, storage.snapshots(), contents, notices);
        restorer = new SnapshotRestorer(contents, clock, notices);
        reception = new ProgressReport(notices, "receives");
        raft.compaction().watchRestore(() -> isRestoring() || isLogAhead());
        beganNs = clock.nanoTime();
    }

    /** Finds the state to start from: that of the state machine's store, or the newest snapshot. */
    public void start(final CommittedState committed) {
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
        return restorer.snapshot() != null;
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
        if (raft.compaction().isReceiving()) {
            final Compaction.Reception coming = raft.compaction().reception();
            reception.update(coming.lastIndex(), coming.written(), coming.length(), nowNs);
        }
        if (isLogAhead() && restorer.snapshot() != storage.snapshots().newest()) {
            beginRestore();
        }
        if (isRestoring()) {
            return restore();
        }
        if (taker.isUnderWay()) {
            final int work = taker.write(nowNs) + noteNewest();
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

    /** Whether a snapshot has replaced entries that are not applied. */
    private boolean isLogAhead() {
        return applier.appliedIndex() + 1 < storage.log().firstIndex();
    }

    private void beginRestore() {
        if (taker.isUnderWay()) {
            taker.end();
        }
        restorer.begin(storage.snapshots().newest());
        noteNewest();
    }

    private int restore() {
        if (restorer.restoreSlice()) {
            final long index = restorer.snapshot().lastIndex();
            applier.skipTo(index, configurationAsOf(index));
            bytesBefore = applier.appliedBytes();
            restorer.end();
        }
        return 1;
    }

    /** The configuration that the log had up to there; empty if it had none. */
    private DirectBuffer configurationAsOf(final long index) {
        return raft.compaction().configurationIndexAsOf(index) == 0 ? new UnsafeBuffer(new byte[0])
                : raft.compaction().configurationAsOf(index);
    }

    private boolean isDue(final long nowNs) {
        return !takesNone && applier.appliedIndex() > newestIndex
                && applier.appliedIndex() <= raft.commitIndex()
                && !raft.compaction().isReceiving()
                && (isAsked || isWanted(nowNs)) && storage.snapshots().isReady();
    }

    private boolean isWanted(final long nowNs) {
        if (taker.hasFailed()) {
            return taker.isRetryDue(nowNs);
        }
        return isOwed || policy.isDue(applier.appliedIndex() - newestIndex,
                applier.appliedBytes() - bytesBefore, nowNs - beganNs);
    }

    private boolean begin(final long nowNs) {
        if (isAsked) {
            isAsked = false;
            isOwed = true;                               // it is retried if the disk fails
            owedIndex = applier.appliedIndex();
        }
        beganNs = nowNs;
        bytesBefore = applier.appliedBytes();
        takesNone = !taker.begin(applier.appliedIndex(), raft, nowNs);
        return !takesNone;
    }

    /** Notices a snapshot that has become durable, taken here or sent by the leader. */
    private int noteNewest() {
        final Snapshot newest = storage.snapshots().newest();
        if (newest == null || newest.lastIndex() == newestIndex) {
            return 0;
        }
        newestIndex = newest.lastIndex();
        taker.forgetFailures();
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
