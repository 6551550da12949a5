package io.quorate.transport.aeron;

import java.util.concurrent.TimeUnit;

/**
 * Tells when a gap in one incoming stream will never be filled, because the path drops long
 * datagrams. Aeron would ask for the repair for ever, and hold back everything behind it.
 *
 * <p>Only that time counts in which short frames of the stream arrive. So neither a link that is
 * cut nor a suspended process looks like such a path. Nor does a link that loses much: there a
 * datagram of full length arrives now and then, and one of many requests is answered.
 */
final class LastingGap {
    /** For how long short frames must arrive and the repair must not, beyond two round trips. */
    static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(3);
    /** Every path carries a frame of this length. */
    static final int SHORT_FRAME = 512;
    /** How often the repair must have been asked for. */
    static final int REQUESTS_MIN = 20;
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(200);      // two heartbeats

    private final int mtu;
    private int termId;
    private int offset = -1;
    private long foundNs;
    private long heardNs;
    private long waitedNs;
    private int requests;

    /** For a stream whose longest frames have {@code mtu} bytes. */
    LastingGap(final int mtu) {
        this.mtu = mtu;
    }

    /** Records that the stream's first gap begins there; returns whether it has for a while. */
    boolean onGap(final int gapTermId, final int gapOffset, final long nowNs) {
        if (gapTermId != termId || gapOffset != offset) {
            termId = gapTermId;
            offset = gapOffset;
            foundNs = nowNs;
            heardNs = nowNs;
            waitedNs = 0;
            requests = 0;
        }
        return nowNs - foundNs > STEP_NS;
    }

    /** Records that the repair was asked for. */
    void onRequest() {
        requests++;
    }

    /** Records a frame that has arrived while the gap is open; returns whether to give up. */
    boolean onFrame(final int length, final long rttNs, final long nowNs) {
        if (length <= SHORT_FRAME) {
            waitedNs += Math.min(STEP_NS, nowNs - heardNs);
            heardNs = nowNs;
        } else if (length >= mtu) {
            waitedNs = 0;
        }
        return waitedNs > PATIENCE_NS + 2 * rttNs && requests >= REQUESTS_MIN;
    }
}
