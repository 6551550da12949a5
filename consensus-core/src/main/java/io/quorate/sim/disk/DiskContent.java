package io.quorate.sim.disk;

import io.quorate.port.VoteStore;
import io.quorate.storage.memory.MemorySnapshot;
import org.agrona.concurrent.UnsafeBuffer;

/** All that a disk surely keeps over a crash. */
public final class DiskContent {
    public final long identity;
    public final EntryList log = new EntryList();
    public SimulatedVoteStore.HardState hardState =
            new SimulatedVoteStore.HardState(0, 0, 0, VoteStore.NOBODY, 0);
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
        copy.openings = openings;
        copy.snapshot = snapshot;
        copy.database = database;
        return copy;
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
