package io.quorate.transport.aeron;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * Measures the round trip to the sender of a stream, and how much of it the link was busy with that
 * stream's data. The reply travels behind the data, so it waits in the same queue.
 *
 * <p>A long round trip alone proves no queue: the sender or the receiver may have paused. But a
 * queue delivers its datagrams one after the other, all through the round trip, and pauses leave a
 * few long silences. So the {@value #PAUSES} longest silences count only as much as the next
 * longest one. That is next to nothing after pauses, and all of them if a queue delivers runs of
 * datagrams at even intervals.
 */
final class RoundTripMeter {
    /** How long data may wait in the link's queue, beyond half of a round trip. */
    static final long QUEUE_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long REPLY_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final int PAUSES = 3;

    private final long[] longestSilencesNs = new long[PAUSES + 1];
    private long distanceNs;              // the round trip without a queue; 0 while unknown
    private long idleRttNs;               // the newest in which the link was mostly idle
    private long newestNs;
    private boolean isUnderWay;
    private long askedNs;
    private long firstAskedNs;            // of the requests without a reply
    private long arrivedNs;               // of the newest datagram
    private long busyNs;                  // since the request
    private long bytes;                   // likewise

    /** Records that bytes of the stream have arrived. */
    void onData(final long length, final long nowNs) {
        if (isUnderWay) {
            busyNs += keepIfLongest(Math.max(0, nowNs - arrivedNs));
            arrivedNs = nowNs;
            bytes += length;
        }
    }

    /**
     * Adds {@code silenceNs} to the list of the longest silences, and returns the value that drops
     * out, which may be {@code silenceNs} itself.
     */
    private long keepIfLongest(final long silenceNs) {
        long shorterNs = silenceNs;
        for (int i = 0; i <= PAUSES; i++) {
            final long keptNs = longestSilencesNs[i];
            longestSilencesNs[i] = Math.max(keptNs, shorterNs);
            shorterNs = Math.min(keptNs, shorterNs);
        }
        return shorterNs;
    }

    /** Records a request. One that is repeated goes on counting: the reply may only be late. */
    void onRequest(final long nowNs) {
        askedNs = nowNs;
        if (isUnderWay) {
            return;
        }
        isUnderWay = true;
        firstAskedNs = nowNs;
        arrivedNs = nowNs;
        Arrays.fill(longestSilencesNs, 0);
        busyNs = 0;
        bytes = 0;
    }

    void onReply(final long rttNs) {
        isUnderWay = false;
        newestNs = Math.max(0, rttNs);
        busyNs = Math.min(busyNs + (PAUSES + 1) * longestSilencesNs[PAUSES], newestNs);
        if (busyNs < newestNs / 2) {
            // The distance is the same each time, and a pause is not.
            distanceNs = Math.abs(newestNs - idleRttNs) < newestNs / 8 ? newestNs : distanceNs;
            idleRttNs = newestNs;
        }
        distanceNs = Math.min(distanceNs, newestNs);
    }

    /** Whether a reply is awaited, and does not count as lost yet. */
    boolean isUnderWay(final long nowNs) {
        return isUnderWay && nowNs - askedNs <= REPLY_TIMEOUT_NS + 2 * newestNs;
    }

    /** For how long requests have had no reply; 0 if none is awaited. */
    long unansweredNs(final long nowNs) {
        return isUnderWay ? nowNs - firstAskedNs : 0;
    }

    /** Whether the newest request repeats one that got no reply in time. */
    boolean isRepeated() {
        return askedNs != firstAskedNs;
    }

    /** When the newest request was sent. */
    long askedNs() {
        return askedNs;
    }

    /** The newest round trip; 0 before the first. */
    long newestNs() {
        return newestNs;
    }

    /**
     * Returns the link's load during the last round trip, as its busy time over the allowed time.
     * Above 1, the receiver window is too large.
     */
    double load() {
        final long emptyNs = Math.max(distanceNs, newestNs - busyNs);
        return (double) busyNs / (emptyNs + emptyNs / 2 + QUEUE_NS);
    }

    /** The bytes that arrived during the newest measurement. */
    long bytes() {
        return bytes;
    }
}
