package io.quorate.shard;

import java.lang.System.Logger.Level;
import java.util.concurrent.ForkJoinPool;
import java.util.function.LongSupplier;

/** Warns that frames for a group were dropped as it was behind, at most every ten seconds. */
final class DroppedFrameLogger {
    private static final long PAUSE_NS = 10_000_000_000L;

    private final String group;
    private final LongSupplier dropped;
    private long reported;
    private long notBeforeNs = System.nanoTime();

    /** @param dropped counts the frames that were dropped so far */
    DroppedFrameLogger(final String group, final LongSupplier dropped) {
        this.group = group;
        this.dropped = dropped;
    }

    /**
     * Logs a warning about newly dropped frames if one is due. Another thread does the logging, so
     * that a slow logger delays no group.
     */
    void onTime(final long nowNs) {
        final long count = dropped.getAsLong() - reported;
        if (count > 0 && nowNs - notBeforeNs >= 0) {
            reported += count;
            notBeforeNs = nowNs + PAUSE_NS;
            final String text = group + " was too far behind to take " + count + " messages,"
                    + " which are sent again; see what keeps its state machine or disk busy";
            ForkJoinPool.commonPool().execute(
                    () -> System.getLogger(ShardedNode.class.getName()).log(Level.WARNING, text));
        }
    }
}
