package io.quorate.node.engine;

import io.quorate.node.SnapshotPolicy;
import io.quorate.port.LogStorage;
import io.quorate.port.Snapshot;
import org.agrona.concurrent.UnsafeBuffer;

/** Measures what was applied since the newest snapshot, and asks the policy what follows. */
final class SnapshotSchedule {
    private static final int RUN_BYTES = 1 << 20;

    private final SnapshotPolicy policy;
    private final Applier applier;
    private long newestIndex;
    private long newestBytes;
    private long indexBefore;                // applied when the last one was begun or restored
    private long bytesBefore;                // likewise
    private long beganNs;
    private long entryBytes;                 // the mean, of the entries before the last one
    private long keep;

    SnapshotSchedule(final SnapshotPolicy policy, final Applier applier, final long nowNs) {
        this.policy = policy;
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

    boolean isDue(final long nowNs) {
        return policy.isDue(applier.appliedIndex() - newestIndex,
                applier.appliedBytes() - bytesBefore, nowNs - beganNs, newestBytes);
    }

    /** Records that a snapshot of the applied state has begun. */
    void onBegun(final long nowNs) {
        if (applier.appliedIndex() > indexBefore) {
            entryBytes = (applier.appliedBytes() - bytesBefore)
                    / (applier.appliedIndex() - indexBefore);
        }
        beganNs = nowNs;
        onRestored();
    }

    /** Records that the applied state was just restored from a snapshot. */
    void onRestored() {
        indexBefore = applier.appliedIndex();
        bytesBefore = applier.appliedBytes();
    }

    /**
     * Initializes the counts when a persistent state machine resumes from its own store. Entries
     * between the snapshot and the store's index count as applied.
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
