package io.quorate.sim.disk;

import io.quorate.port.Snapshot;
import io.quorate.port.SnapshotWriter;
import io.quorate.port.Storage;
import io.quorate.sim.network.SimulatedNetwork;
import io.quorate.storage.memory.MemoryLog;
import io.quorate.storage.memory.MemorySnapshotStore;
import io.quorate.storage.memory.MemoryVoteStore;
import org.agrona.concurrent.UnsafeBuffer;

/** Copies what a simulated disk has kept into memory, where no checker looks. */
public final class DiskCopier {
    private static final int CHUNK_BYTES = 1 << 17;
    private static final int MAX_PAYLOAD = 1 << 16;

    private DiskCopier() {
    }

    /** Returns an open in-memory copy of the disk's identity, term, vote, log and snapshot. */
    public static Storage of(final DiskContent disk) {
        final MemoryVoteStore votes = new MemoryVoteStore(disk.identity).open();
        votes.store(disk.hardState.term(), disk.hardState.votedFor(), disk.hardState.promiseNs());
        return new Storage(log(disk.log), votes, snapshots(disk.snapshot));
    }

    private static MemoryLog log(final EntryList image) {
        final MemoryLog log = new MemoryLog(CHUNK_BYTES, MAX_PAYLOAD);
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

    private static MemorySnapshotStore snapshots(final Snapshot newest) {
        final MemorySnapshotStore store = new MemorySnapshotStore(SimulatedNetwork.CLUSTER_ID);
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
