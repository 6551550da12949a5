package io.quorate.sim.disk;

import io.quorate.port.Snapshot;
import io.quorate.port.VoteStore;
import io.quorate.sim.settings.SeededRandom;
import io.quorate.storage.memory.MemorySnapshot;
import org.agrona.concurrent.UnsafeBuffer;

/** All that a disk surely keeps over a crash. */
public final class DiskContent {
    private static final int TERMS_PER_BLOCK = 1_000;

    public final long identity;
    public final EntryList log = new EntryList();
    public SimulatedVoteStore.HardState hardState =
            new SimulatedVoteStore.HardState(0, 0, 0, VoteStore.NOBODY, 0);
    /** See {@link VoteStore#lossTerm}. */
    long lossTerm;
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

    /** Whether the log or the snapshot has {@code entry}. */
    public boolean holds(final SimulatedEntry entry) {
        return log.termAt(entry.index()) == entry.term() || snapshotIndex() >= entry.index();
    }
}
