package io.quorate.internal.aeron.sockets;

import io.aeron.driver.CongestionControl;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * Fits the receiver window of one incoming stream to the link that carries it. A window that is too
 * long fills the link's queue: datagrams are dropped, and heartbeats wait behind entries.
 *
 * <p>The window starts at {@value #FIRST} bytes. Each time that a window of data has been consumed,
 * the {@link RoundTripMeter} is measured, and the window grows unless data waited in a queue. It
 * shrinks when data waited for more than 20 ms, or was lost. On a fast link it soon reaches its
 * limit. Then only long datagrams cause a measurement, once a second, so small commits cost no
 * system call.
 *
 * <p>A member that often pauses receives its datagrams in bursts, so it notices the link's queue
 * later and asks for more data at once. Heartbeats can then wait in that queue several times as
 * long as one pause.
 *
 * <p>For a driver whose conductor and receiver share a thread.
 */
final class AdaptiveReceiverWindow implements CongestionControl {
    static final int FIRST = 64 << 10;
    /** Losses alone leave it this long, as a link may lose datagrams without being full. */
    private static final int SHORTEST_AFTER_LOSS = 16 << 10;
    private static final int SHORTEST = 4 << 10;
    private static final long RECHECK_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int LONG_DATAGRAM = 1 << 10;

    private final CongestionControl limit;
    private final Runnable onClose;
    private final RoundTripMeter roundTrip = new RoundTripMeter();
    private final int termLength;
    private final int mtu;
    private final int shortest;
    private final int longest;
    private int window;
    private int doublesUpTo;              // above this, it grows by an eighth
    private long consumed;                // positions in the stream
    private long highest;
    private long lossEnd;                 // losses before it have been answered by a cut
    private boolean hasGap;
    private boolean isMeasurementDue = true;
    private boolean mayGrow;              // a whole window was consumed before this measurement
    private long consumedWhenAsked;
    private long bulkBytes;               // in long datagrams, since the last measurement

    /**
     * Creates the window of a new stream.
     *
     * @param limit      gives the longest window that the receiver's buffers allow
     * @param termLength the length of the stream's terms in bytes
     * @param mtu        the length of the sender's datagrams in bytes
     * @param onClose    runs when the stream has ended
     */
    AdaptiveReceiverWindow(final CongestionControl limit, final int termLength, final int mtu,
            final Runnable onClose) {
        this.limit = limit;
        this.termLength = termLength;
        this.mtu = mtu;
        this.onClose = onClose;
        longest = limit.maxWindowLength();
        shortest = Math.min(longest, Math.max(SHORTEST, 2 * mtu));
        window = Math.min(longest, Math.max(FIRST, 4 * mtu));
        doublesUpTo = longest;
    }

    @Override
    public long onTrackRebuild(final long nowNs, final long newConsumptionPosition,
            final long lastSmPosition, final long hwmPosition, final long startingRebuildPosition,
            final long endingRebuildPosition, final boolean lossOccurred) {
        hasGap = endingRebuildPosition < hwmPosition;
        if (hwmPosition > highest) {
            onData(hwmPosition - highest, nowNs);
            highest = hwmPosition;
        }
        consumed = newConsumptionPosition;
        if (lossOccurred && endingRebuildPosition >= lossEnd) {
            onLoss(lastSmPosition, nowNs);
        } else if (isTimeToMeasure(nowNs)) {
            isMeasurementDue = true;
            mayGrow = consumed >= lossEnd;
        } else if (hasGap && roundTrip.unansweredNs(nowNs) > 0 && !roundTrip.isUnderWay(nowNs)) {
            isMeasurementDue = true;
        }
        final long allowed = limit.onTrackRebuild(nowNs, newConsumptionPosition, lastSmPosition,
                hwmPosition, startingRebuildPosition, endingRebuildPosition, lossOccurred);
        return CongestionControl.packOutcome(
                beforePadding(Math.min(window, CongestionControl.receiverWindowLength(allowed))),
                CongestionControl.shouldForceStatusMessage(allowed));
    }

    /**
     * Shortens a window that could end inside the padding of a term. A sender skips all of the
     * padding, and Aeron ignores a heartbeat that is more than half a term ahead. The stream would
     * time out if the reader paused then, or if the window's datagrams were lost. Padding is
     * shorter than the longest message with its headers, so it lies in the last sixth of a term.
     */
    private int beforePadding(final int length) {
        final long offset = consumed & (termLength - 1);
        final int third = termLength / 3;
        return offset > third && offset < termLength / 2 ? Math.min(length, third) : length;
    }

    private void onData(final long bytes, final long nowNs) {
        roundTrip.onData(bytes, nowNs);
        bulkBytes += bytes >= LONG_DATAGRAM ? bytes : 0;
    }

    /** Shrinks the window after a loss, at most once for each window of data. */
    private void onLoss(final long grantedFrom, final long nowNs) {
        lossEnd = Math.max(grantedFrom + window, highest);
        resize(Math.max(window * 7L / 10, Math.min(window, SHORTEST_AFTER_LOSS)));
        doublesUpTo = window;
        isMeasurementDue = !roundTrip.isUnderWay(nowNs);
        mayGrow = false;
    }

    private boolean isTimeToMeasure(final long nowNs) {
        final boolean hasEnoughData = window < longest
                ? consumed - consumedWhenAsked >= window
                : bulkBytes >= FIRST && nowNs - roundTrip.askedNs() >= RECHECK_NS;
        return hasEnoughData && !roundTrip.isUnderWay(nowNs);
    }

    @Override
    public boolean shouldMeasureRtt(final long nowNs) {
        return isMeasurementDue;
    }

    @Override
    public void onRttMeasurementSent(final long nowNs) {
        isMeasurementDue = false;
        consumedWhenAsked = consumed;
        bulkBytes = 0;
        roundTrip.onRequest(nowNs);
    }

    /**
     * Adjusts the window after a round trip was measured. It shrinks the window if data has queued
     * on the link, and may grow it otherwise.
     */
    @Override
    public void onRttMeasurement(final long nowNs, final long rttNs,
            final InetSocketAddress source) {
        roundTrip.onReply(rttNs);
        final double load = roundTrip.load();
        // Steady light traffic on a long link looks like a queue. While less than the shortest
        // window is under way, no smaller window could help, so the window may still grow.
        if (load > 1 && roundTrip.bytes() > shortest) {
            resize(Math.min(window, Math.max(window / 4, (long) (roundTrip.bytes() / load))));
        } else if (mayGrow) {
            final boolean isFarFromFull = load < 0.5 && window < doublesUpTo;
            resize(isFarFromFull ? Math.min(2L * window, doublesUpTo)
                    : window + Math.max(mtu, window / 8));
        }
        mayGrow = false;
    }

    private void resize(final long bytes) {
        window = (int) Math.max(shortest, Math.min(longest, bytes));
    }

    /**
     * The round trip to expect, in nanoseconds. It grows while measurements get no reply, because a
     * full queue drops or delays those too. Requests for repairs would else keep it full. A single
     * one without a reply does not count, as any lossy link loses some.
     */
    long expectedRttNs(final long nowNs) {
        return Math.max(roundTrip.newestNs(),
                roundTrip.isRepeated() ? roundTrip.unansweredNs(nowNs) / 2 : 0);
    }

    /** The newest round trip in nanoseconds; 0 before the first. */
    long rttNs() {
        return roundTrip.newestNs();
    }

    /** Whether data waits behind a datagram that has not arrived. */
    boolean hasGap() {
        return hasGap;
    }

    @Override
    public int initialWindowLength() {
        return Math.min(window, limit.initialWindowLength());
    }

    @Override
    public int maxWindowLength() {
        return longest;
    }

    @Override
    public void close() {
        limit.close();
        onClose.run();
    }

    /**
     * Measures the round trip to the sender of a stream, and how much of it the link was busy with
     * that stream's data. The reply travels behind the data, so it waits in the same queue.
     *
     * <p>A long round trip alone proves no queue: the sender or the receiver may have paused. But a
     * queue delivers its datagrams one after the other, all through the round trip, and pauses
     * leave a few long silences. So the {@value #PAUSES} longest silences count only as much as the
     * next longest one. That is next to nothing after pauses, and all of them if a queue delivers
     * runs of datagrams at even intervals.
     */
    private static final class RoundTripMeter {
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
         * Adds {@code silenceNs} to the list of the longest silences, and returns the value that
         * drops out, which may be {@code silenceNs} itself.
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
         * Returns the link's load during the last round trip, as its busy time over the allowed
         * time. Above 1, the receiver window is too large.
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
}
