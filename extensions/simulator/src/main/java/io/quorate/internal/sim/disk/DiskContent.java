package io.quorate.internal.sim.disk;

import io.quorate.internal.memory.MemoryLog;
import io.quorate.internal.memory.MemorySnapshot;
import io.quorate.internal.memory.MemorySnapshotStore;
import io.quorate.internal.memory.MemoryVoteStore;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.port.Snapshot;
import io.quorate.port.SnapshotWriter;
import io.quorate.port.Storage;
import io.quorate.port.VoteStore;
import org.agrona.concurrent.UnsafeBuffer;

/** All that a disk surely keeps over a crash. */
public final class DiskContent {
    private static final int COPY_CHUNK_BYTES = 1 << 17;
    private static final int COPY_MAX_PAYLOAD = 1 << 16;

    private static final int TERMS_PER_BLOCK = 1_000;

    public final long identity;
    public final EntryList log = new EntryList();
    public SimulatedVoteStore.HardState hardState =
            new SimulatedVoteStore.HardState(0, 0, 0, VoteStore.NOBODY, 0);
    /** See {@link VoteStore#lossTerm}. */
    long lossTerm;
    /** The disk before a repair cut it; null unless {@link VoteStore#isRepairing}. */
    DiskContent beforeRepair;
    int repairedHistory;
    /** How many processes have opened the disk. */
    public int openings;
    MemorySnapshot snapshot;                             // the newest; null if there is none
    UnsafeBuffer database;                               // replaced, never changed; null if empty

    /** An empty disk. */
    public DiskContent(final long identity) {
        this.identity = identity;
    }

    /** A backup, which later writes do not change. */
    public DiskContent copy() {
        final DiskContent copy = new DiskContent(identity);
        copy.log.copyFrom(log);
        copy.hardState = hardState;
        copy.lossTerm = lossTerm;
        copy.openings = openings;
        copy.snapshot = snapshot;
        copy.database = database;
        return copy;
    }

    /**
     * What {@code recover} makes of a disk that has fallen back from {@code newest} to this. Each
     * new block of terms and each mark of an upgrade was synced, so those are not lost.
     */
    public DiskContent afterLossOf(final DiskContent newest, final SeededRandom random) {
        final DiskContent left = copy();
        final int blocks = random.below(random.chance(0.5) ? 2 : 10_000);   // as the date has moved
        left.lossTerm = (newest.hardState.term() / TERMS_PER_BLOCK + 3 + blocks) * TERMS_PER_BLOCK
                + random.below(TERMS_PER_BLOCK / 2);
        left.hardState = new SimulatedVoteStore.HardState(left.lossTerm, VoteStore.NOBODY,
                hardState.promiseNs(), hardState.logHolder(), newest.hardState.version());
        return left;
    }

    /** Cuts the log before the frame with that entry, or drops log and snapshot if it has none. */
    public void cutForRepair(final long damagedIndex, final int history) {
        repairedHistory = history;
        beforeRepair = beforeRepair == null ? copy() : beforeRepair;
        if (log.has(damagedIndex)) {
            log.truncateFrom(damagedIndex - log.get(damagedIndex).nth());
        } else {
            log.resetTo(0, 0);
            snapshot = null;
        }
    }

    /** See {@link VoteStore#isRepairing}. */
    public boolean isRepairing() {
        return beforeRepair != null;
    }

    /** The newest snapshot; null if there is none. */
    public Snapshot snapshot() {
        return snapshot;
    }

    /** Puts a snapshot on the disk. */
    public void snapshot(final MemorySnapshot newest) {
        snapshot = newest;
    }

    /** The last entry of the snapshot; 0 if there is none. */
    public long snapshotIndex() {
        return snapshot == null ? 0 : snapshot.lastIndex();
    }

    /** Whether the log or the snapshot has {@code entry}, or had it before a repair. */
    public boolean holds(final SimulatedEntry entry) {
        return log.termAt(entry.index()) == entry.term() || snapshotIndex() >= entry.index()
                || beforeRepair != null && beforeRepair.holds(entry);
    }

    /** Returns an open copy of identity, term, vote, log and snapshot, where no checker looks. */
    public Storage copyToMemory() {
        final MemoryVoteStore votes = new MemoryVoteStore(identity).open();
        votes.store(hardState.term(), hardState.votedFor(), hardState.promiseNs());
        return new Storage(copyOf(log), votes, storeWith(snapshot));
    }

    private static MemoryLog copyOf(final EntryList image) {
        final MemoryLog log = new MemoryLog(COPY_CHUNK_BYTES, COPY_MAX_PAYLOAD);
        if (image.firstIndex() > 1) {
            log.resetTo(image.firstIndex() - 1, image.termBeforeFirst());
        }
        while (log.lastIndex() < image.lastIndex()) {
            final SimulatedEntry first = image.get(log.lastIndex() + 1);
            log.appendRun(first.chunk(), first.offset(), first.length(), first.lastOfFrame());
        }
        log.endBatch();
        return log;
    }

    private static MemorySnapshotStore storeWith(final Snapshot newest) {
        final MemorySnapshotStore store = new MemorySnapshotStore(RunParameters.CLUSTER_ID);
        if (newest != null) {
            final UnsafeBuffer bytes = new UnsafeBuffer(new byte[(int) newest.length()]);
            newest.read(0, bytes, 0, bytes.capacity());
            final SnapshotWriter writer = store.begin(newest.lastIndex(), newest.lastTerm());
            int written = 0;
            while (written < bytes.capacity()) {
                written += writer.offer(bytes, written, bytes.capacity() - written);
            }
            writer.finish();
        }
        return store;
    }
}
