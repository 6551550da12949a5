package io.quorate.transport.aeron;

import io.aeron.Aeron;
import io.aeron.DriverProxy;
import io.aeron.status.HeartbeatTimestamp;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.status.CountersReader;

/**
 * Removes the Aeron clients that earlier processes of the same member left on an external media
 * driver. The driver would keep such a client for 10 s, and the streams to the member would stop as
 * soon as they are full of what the dead process has not read.
 *
 * <p>A client is stale if its heartbeat, written twice a second, is a second old. It looks for them
 * during the first 5 s only.
 */
final class StaleAeronClientRemover {
    private static final long STALE_MS = 1_000;
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long LAST_LOOK_NS = TimeUnit.SECONDS.toNanos(5);

    private final Aeron aeron;
    private final String label;
    private final EpochClock clock;
    private final long startNs;
    private long lookAtNs;
    private boolean isDone;

    /**
     * Looks for stale clients on the driver of that client.
     *
     * @param name  the name of all clients of the member
     * @param clock the clock of the heartbeats
     */
    StaleAeronClientRemover(final Aeron aeron, final String name, final EpochClock clock,
            final long nowNs) {
        this.aeron = aeron;
        this.clock = clock;
        label = " name=" + name + " ";
        startNs = nowNs;
        lookAtNs = nowNs;
    }

    /** Removes stale Aeron clients, if a check is due. */
    void tend(final long nowNs) {
        if (isDone || nowNs - lookAtNs < 0) {
            return;
        }
        lookAtNs = nowNs + LOOK_NS;
        isDone = nowNs - startNs > LAST_LOOK_NS;
        final long nowMs = clock.time();
        final CountersReader counters = aeron.countersReader();
        counters.forEach((counterId, typeId, key, text) -> {
            if (typeId == HeartbeatTimestamp.HEARTBEAT_TYPE_ID && text.contains(label)) {
                remove(key.getLong(HeartbeatTimestamp.REGISTRATION_ID_OFFSET),
                        nowMs - counters.getCounterValue(counterId));
            }
        });
    }

    private void remove(final long clientId, final long silentMs) {
        if (clientId != aeron.clientId() && silentMs > STALE_MS) {
            new DriverProxy(aeron.context().toDriverBuffer(), clientId).clientClose();
        }
    }
}
