package io.quorate.node.status;

import io.quorate.node.NodeCounter;
import io.quorate.raft.Raft;
import io.quorate.raft.ReceivedDamage;
import io.quorate.raft.StoredDamage;
import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/**
 * Logs the damage that a member finds on its disk, its repair, and the damage that it receives. The
 * last is logged every ten seconds at most, because a bad link may damage many messages.
 */
final class DamageLogger {
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(10);

    private final StoredDamage stored;
    private final ReceivedDamage received;
    private final ToLongFunction<NodeCounter> counters;
    private final LazyLogSink log;
    private long inLog;                  // these four as last logged
    private long inSnapshots;
    private long inBodies;
    private long inHeaders;
    private boolean isRepairDue;
    private long receivedDueNs;

    DamageLogger(final Raft raft, final ToLongFunction<NodeCounter> counters, final long nowNs,
            final LazyLogSink log) {
        stored = raft.storedDamage();
        received = raft.receivedDamage();
        this.counters = counters;
        this.log = log;
        receivedDueNs = nowNs;
    }

    /** Logs what has changed since the last call. */
    void report(final long nowNs) {
        reportStored();
        if (nowNs - receivedDueNs >= 0) {
            reportReceived(nowNs);
        }
    }

    private void reportStored() {
        if (stored.inLog() > inLog) {
            inLog = stored.inLog();
            onFound(stored.logFinding(), "lets others lead until a snapshot covers that");
        }
        if (stored.inSnapshots() > inSnapshots) {
            inSnapshots = stored.inSnapshots();
            onFound(stored.snapshotFinding(), "takes a new snapshot");
        }
        if (isRepairDue && !stored.isLogDamaged() && !stored.isSnapshotDamaged()) {
            isRepairDue = false;
            log.log(Level.INFO, "no longer needs what was damaged");
        }
    }

    private void onFound(final String place, final String consequence) {
        isRepairDue = true;
        log.log(Level.WARNING, "has found damage in ", place, ", and ", consequence,
                "; check its disk");
    }

    private void reportReceived(final long nowNs) {
        if (received.count() > inBodies) {
            inBodies = received.count();
            receivedDueNs = nowNs + PAUSE_NS;
            log.log(Level.WARNING, "has dropped damaged data (", inBodies, " times so far): ",
                    received.describeLast());
        }
        final long corrupt = counters.applyAsLong(NodeCounter.CORRUPT);
        if (corrupt > inHeaders) {
            inHeaders = corrupt;
            receivedDueNs = nowNs + PAUSE_NS;
            log.log(Level.WARNING, "has dropped messages that were damaged on the way (", corrupt,
                    " so far); check the network");
        }
    }
}
