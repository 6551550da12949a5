package io.quorate.internal.aeron.driver;

import io.aeron.Aeron;
import io.aeron.status.HeartbeatTimestamp;
import io.quorate.internal.aeron.sockets.DriverSocketWaiter;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.agrona.concurrent.status.CountersReader;

/**
 * Notices Aeron clients that an application has connected to an embedded media driver. They offer
 * messages through shared memory, which ends no wait for the driver's sockets. So a transport's
 * thread must not wait for those while one is connected.
 *
 * <p>All transports of a driver share one detector. A count reads all the driver's counters, so a
 * count by each transport would take time in the square of their number.
 */
final class ApplicationClientDetector {
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long RECOUNT_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final DriverSocketWaiter selector;
    private final Lock lock = new ReentrantLock();
    private long countedAtPosition;
    private long countedAtNs;

    ApplicationClientDetector(final DriverSocketWaiter selector) {
        this.selector = selector;
    }

    /**
     * Recounts the driver's clients if a command may have added one, or one may have timed out. Any
     * thread may call it with its own open client; it never waits for another.
     */
    void tend(final Aeron aeron, final long nowNs) {
        if (!lock.tryLock()) {
            return;
        }
        try {
            final long position = aeron.context().toDriverBuffer().consumerPosition();
            if (isDue(position, nowNs)) {
                countedAtPosition = position;
                countedAtNs = nowNs;
                selector.onAllClients(count(aeron.countersReader()));
            }
        } finally {
            lock.unlock();
        }
    }

    /** The transports' clocks need not agree, so a time before the last count is a change too. */
    private boolean isDue(final long position, final long nowNs) {
        final long elapsedNs = Math.abs(nowNs - countedAtNs);
        return position != countedAtPosition ? elapsedNs >= PAUSE_NS
                : selector.hasApplicationClients() && elapsedNs >= RECOUNT_NS;
    }

    /** Counts the driver's clients by the heartbeat counter that it keeps for each. */
    private static int count(final CountersReader counters) {
        int clients = 0;
        for (int id = 0; id <= counters.maxCounterId(); id++) {
            final int state = counters.getCounterState(id);
            if (state == CountersReader.RECORD_UNUSED) {
                break;
            }
            if (state == CountersReader.RECORD_ALLOCATED
                    && counters.getCounterTypeId(id) == HeartbeatTimestamp.HEARTBEAT_TYPE_ID) {
                clients++;
            }
        }
        return clients;
    }
}
