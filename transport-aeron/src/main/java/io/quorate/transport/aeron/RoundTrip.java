package io.quorate.transport.aeron;

import java.util.concurrent.TimeUnit;

/**
 * Measures the round trip to the sender of a stream, and how much of it the link was busy with that
 * stream's data. The reply travels behind the data, so it waits in the same queue.
 *
 * <p>A long round trip alone proves no queue: either process may have paused. But a queue delivers
 * its datagrams evenly, and a pause is followed by a burst. So the time between two datagrams
 * counts as busy only up to twice the time between the two before.
 */
final class RoundTrip {
    /** How long data may wait in the link's queue, beyond half of a round trip. */
    static final long QUEUE_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long REPLY_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long UNKNOWN = -1;

    private long shortestNs = UNKNOWN;
    private long newestNs;
    private boolean isUnderWay;
    private long askedNs;
    private long arrivedNs;               // of the newest datagram
    private long spacingNs;               // between the two newest
    private long busyNs;                  // since the request
    private long bytes;                   // likewise

    /** That many bytes of the stream have arrived. */
    void onData(final long length, final long nowNs) {
        final long nextSpacingNs = nowNs - arrivedNs;
        if (isUnderWay) {
            busyNs += Math.max(0, Math.min(nextSpacingNs, 2 * spacingNs));
            bytes += length;
        }
        spacingNs = nextSpacingNs;
        arrivedNs = nowNs;
    }

    void onRequest(final long nowNs) {
        isUnderWay = true;
        askedNs = nowNs;
        arrivedNs = nowNs;
        spacingNs = 0;
        busyNs = 0;
        bytes = 0;
    }

    void onReply(final long rttNs) {
        isUnderWay = false;
        newestNs = Math.max(0, rttNs);
        busyNs = Math.min(busyNs, newestNs);
        // The first request finds the link empty, so its reply waits for all data that arrives.
        shortestNs = shortestNs == UNKNOWN ? newestNs - busyNs : Math.min(shortestNs, newestNs);
    }

    /** Whether a reply is awaited, and does not count as lost yet. */
    boolean isUnderWay(final long nowNs) {
        return isUnderWay && nowNs - askedNs <= REPLY_TIMEOUT_NS + 2 * newestNs;
    }

    /** When the newest request was sent. */
    long askedNs() {
        return askedNs;
    }

    /** The newest round trip; 0 before the first. */
    long newestNs() {
        return newestNs;
    }

    /** The busy time as a share of what is allowed: above 1, the window was too long. */
    double load() {
        final long emptyNs = Math.max(shortestNs, newestNs - busyNs);
        return (double) busyNs / (emptyNs + emptyNs / 2 + QUEUE_NS);
    }

    /** The bytes that arrived during the newest measurement. */
    long bytes() {
        return bytes;
    }
}
