package io.quorate.transport.aeron;

import io.aeron.Aeron;
import io.aeron.status.HeartbeatTimestamp;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.agrona.concurrent.status.CountersReader;

/**
 * Notices Aeron clients that an application has connected to an embedded media driver. They offer
 * messages through shared memory, which ends no wait for the driver's sockets. So a transport's
 * thread must not wait for those while one is connected.
 */
final class ForeignAeronClientDetector {
    private static final long RECOUNT_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final CountersReader counters;
    private final RingBuffer commands;
    private final DriverSocketWaiter selector;
    private long countedAtPosition;
    private long countedAtNs;

    /** Looks at the driver through that client. */
    ForeignAeronClientDetector(final Aeron aeron, final DriverSocketWaiter selector) {
        counters = aeron.countersReader();
        commands = aeron.context().toDriverBuffer();
        this.selector = selector;
    }

    /** Recounts the driver's clients if a command may have added one, or one may have timed out. */
    void tend(final long nowNs) {
        final long position = commands.consumerPosition();
        if (position != countedAtPosition
                || selector.hasApplicationClients() && nowNs - countedAtNs >= RECOUNT_NS) {
            countedAtPosition = position;
            countedAtNs = nowNs;
            selector.onAllClients(count());
        }
    }

    /** Counts the driver's clients by the heartbeat counter that it keeps for each. */
    private int count() {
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
