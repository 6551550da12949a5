package io.quorate.transport.aeron;

import java.util.concurrent.TimeUnit;

/**
 * Decides when the receiver of one stream asks for lost datagrams (Aeron's NAK): at once for a new
 * gap, and again only when nothing of it has come for more than a round trip.
 *
 * <p>Aeron alone asks again whenever a part of the gap is filled, whatever the round trip. A slow
 * link then carries each lost datagram many times.
 */
final class NakTiming {
    private static final long MARGIN_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long WAIT_MAX_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private int termId;
    private int missingFrom;              // offsets in that term, of what was asked for
    private int missingTo;
    private long progressNs;              // when it was asked for, or a part of it arrived

    /** Whether to send a NAK for this gap now. If so, records the NAK as sent. */
    boolean isDue(final int gapTermId, final int offset, final int length, final long rttNs,
            final long nowNs) {
        final boolean wasAskedFor = gapTermId == termId && offset >= missingFrom
                && offset < missingTo;
        if (wasAskedFor && offset > missingFrom) {
            missingFrom = offset;
            progressNs = nowNs;
        }
        if (wasAskedFor
                && nowNs - progressNs < Math.min(WAIT_MAX_NS, rttNs + rttNs / 2 + MARGIN_NS)) {
            return false;
        }
        termId = gapTermId;
        missingFrom = offset;
        missingTo = offset + length;
        progressNs = nowNs;
        return true;
    }
}
