package io.quorate.node.engine;

import io.quorate.port.LogStorage;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Bytes of the entries that are committed and not yet applied. It reads the log only while there
 * are such entries, each part of it once, and a limited amount in each cycle. Until it has caught
 * up, the result is too low.
 */
final class UnappliedBytes {
    private static final int RUN_BYTES = 64 << 10;
    private static final int RUNS_PER_CYCLE = 16;

    private final LogStorage log;
    private final UnsafeBuffer run = new UnsafeBuffer(0, 0);
    private long seenIndex;
    private long seenRestoredIndex;
    private long seenBytes;                             // running total, comparable to appliedBytes

    UnappliedBytes(final LogStorage log) {
        this.log = log;
    }

    /**
     * Returns the bytes that wait to be applied.
     *
     * @param appliedBytes  bytes of all entries that were applied since the start
     * @param restoredIndex the last entry of the newest snapshot that was restored; the entries
     *                      before it were never applied
     */
    long recount(final long appliedIndex, final long appliedBytes, final long restoredIndex,
            final long commitIndex) {
        if (seenIndex <= appliedIndex || seenRestoredIndex != restoredIndex) {
            seenRestoredIndex = restoredIndex;
            seenIndex = appliedIndex;
            seenBytes = appliedBytes;
        }
        for (int i = 0; i < RUNS_PER_CYCLE && seenIndex < commitIndex; i++) {
            if (seenIndex + 1 < log.firstIndex()) {
                return 0;                                // a snapshot is about to replace them
            }
            seenIndex = log.read(seenIndex + 1, commitIndex, RUN_BYTES, run);
            seenBytes += run.capacity();
        }
        return seenBytes - appliedBytes;
    }
}
