package io.quorate.node.engine;

import io.quorate.node.NodeCounter;
import io.quorate.node.status.CounterValues;
import java.util.concurrent.TimeUnit;

/**
 * Tells how far a member is with a snapshot that it receives or restores: in its counters, and
 * every five seconds in its log.
 */
final class SnapshotLoadProgress {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long MIB = 1 << 20;

    private final NodeLoggerFacade notices;
    private long length;                                 // 0 while there is no such snapshot
    private long received;
    private long restored;
    private long dueNs;

    SnapshotLoadProgress(final NodeLoggerFacade notices) {
        this.notices = notices;
    }

    /** Records how many bytes of the leader's snapshot are written here. */
    void onReceived(final long lastIndex, final long done, final long of, final long nowNs) {
        report("receives", lastIndex, done, of, nowNs);
        received = done;
        restored = 0;
    }

    /** Records how many bytes of a snapshot are restored. */
    void onRestored(final long lastIndex, final long done, final long of, final long nowNs) {
        report("restores", lastIndex, done, of, nowNs);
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
            notices.info(verb + " a snapshot up to entry " + lastIndex + ": " + 100 * done / of
                    + " % of " + (of < MIB ? of + " bytes" : of / MIB + " MiB"));
        }
        length = of;
    }

    /** Sets the counters. */
    void publish(final CounterValues counters) {
        counters.set(NodeCounter.SNAPSHOT_LOADING_BYTES, length);
        counters.set(NodeCounter.SNAPSHOT_RECEIVED_BYTES, received);
        counters.set(NodeCounter.SNAPSHOT_RESTORED_BYTES, restored);
    }
}
