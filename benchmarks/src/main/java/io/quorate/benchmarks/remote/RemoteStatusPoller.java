package io.quorate.benchmarks.remote;

import io.quorate.client.QuorateClient;
import io.quorate.node.MemberStatus;
import io.quorate.node.NodeCounter;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.server.client.RemoteCluster;
import java.time.Duration;
import java.util.List;

/**
 * Requests the status of a member elsewhere, again and again. What is known of it is late by the
 * time between two requests and a round trip. One thread.
 *
 * <p>An unanswered request is soon followed by another, in case it was lost, but its own answer
 * still counts. A short response timeout cannot do that: the client drops the reply to a request
 * that it has resent, so a distant or busy member would never be heard.
 */
public final class RemoteStatusPoller implements AutoCloseable {
    private static final Duration SILENCE = Duration.ofSeconds(1);
    private static final Duration REPEAT = Duration.ofMillis(100);

    private final QuorateClient client;
    private long requests;
    private long forgottenRequests;                      // their answers no longer count
    private boolean isWaiting;                           // no answer since the last request
    private long askedNs;
    private long heardNs = System.nanoTime();
    private MemberStatus status;                         // null while nothing is known

    /** A member whose status is not known yet. */
    public RemoteStatusPoller(final RemoteCluster cluster, final Peer member) {
        client = RemoteCluster.connect(cluster.client().inline().callTimeout(SILENCE)
                .responseTimeout(SILENCE).pause(Duration.ofMillis(1))
                .deadTimeout(REPEAT, REPEAT).onlyListedMembers(), List.of(member));
    }

    /**
     * Requests the status every {@code everyNs} and reads the answer; returns the work done.
     *
     * @param everyNs the pause between an answer and the next request
     */
    public int turn(final long everyNs) {
        final int work = client.doWork();
        final long nowNs = System.nanoTime();
        if (isWaiting ? nowNs - askedNs >= REPEAT.toNanos() : nowNs - heardNs >= everyNs) {
            final long request = ++requests;
            isWaiting = true;
            askedNs = nowNs;
            var _ = client.status().thenAccept(answer -> hear(request, answer));
        }
        return work;
    }

    private void hear(final long request, final MemberStatus answer) {
        if (request > forgottenRequests) {
            status = answer;
            heardNs = System.nanoTime();
            isWaiting = false;
        }
    }

    /** Discards the known status, and the answers to earlier requests. */
    public void forget() {
        status = null;
        forgottenRequests = requests;
        isWaiting = false;
    }

    /** Whether the member has sent its status within the last second. */
    public boolean isHeard() {
        if (status != null && System.nanoTime() - heardNs > SILENCE.toNanos()) {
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
