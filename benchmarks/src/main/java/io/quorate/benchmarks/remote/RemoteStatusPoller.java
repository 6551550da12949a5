package io.quorate.benchmarks.remote;

import io.quorate.client.QuorateClient;
import io.quorate.node.MemberStatus;
import io.quorate.node.NodeCounter;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.server.RemoteCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Requests the status of a member elsewhere, again and again. What is known of it is late by the
 * time between two requests and a round trip. One thread.
 */
public final class RemoteStatusPoller implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMillis(200);
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(1);

    private final QuorateClient client;
    private CompletableFuture<MemberStatus> asked;       // null while nothing is
    private long answeredNs = System.nanoTime();
    private MemberStatus status;                         // null while nothing is known
    private long heardNs;

    /** A member whose status is not known yet. */
    public RemoteStatusPoller(final RemoteCluster cluster, final Peer member) {
        client = RemoteCluster.connect(cluster.client().inline().callTimeout(TIMEOUT)
                .responseTimeout(TIMEOUT.dividedBy(2)).pause(Duration.ofMillis(1))
                .deadTimeout(TIMEOUT, TIMEOUT).onlyListedMembers(), List.of(member));
    }

    /**
     * Requests the status every {@code everyNs} and reads the answer; returns the work done.
     *
     * @param everyNs the pause between an answer and the next request
     */
    public int turn(final long everyNs) {
        final int work = client.doWork();
        final long nowNs = System.nanoTime();
        if (asked != null && asked.isDone()) {
            hear(nowNs);
        } else if (asked == null && nowNs - answeredNs >= everyNs) {
            asked = client.status();
        }
        return work;
    }

    private void hear(final long nowNs) {
        if (!asked.isCompletedExceptionally()) {
            status = asked.join();
            heardNs = nowNs;
        }
        asked = null;
        answeredNs = nowNs;
    }

    /** Discards the known status, and the answers to earlier requests. */
    public void forget() {
        status = null;
        asked = null;
    }

    /** Whether the member has sent its status within the last second. */
    public boolean isHeard() {
        if (status != null && System.nanoTime() - heardNs > SILENCE_NS) {
            status = null;
        }
        return status != null;
    }

    /** The last known value of a counter; 0 if the status does not have it, or is old. */
    public long counter(final NodeCounter counter) {
        return status == null ? 0 : status.counter(counter);
    }

    @Override
    public void close() {
        client.close();
    }
}
