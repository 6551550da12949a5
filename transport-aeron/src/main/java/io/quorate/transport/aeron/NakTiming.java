package io.quorate.transport.aeron;

import java.util.concurrent.TimeUnit;

/**
 * Decides when the receiver of one stream asks for lost datagrams (Aeron's NAK): at once for a new
 * gap, and again only when nothing of it has come for more than a round trip.
 *
 * <p>Aeron alone asks again whenever a part of the gap is filled, whatever the round trip. A slow
 * link then carries each lost datagram many times.
 *
 * <p>The sender repeats all that is asked for at once, whatever the window. So a long gap is asked
 * for in parts, once a long repair was lost too: it has probably overrun the link's queue.
 */
final class NakTiming {
    private static final long MARGIN_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long WAIT_MAX_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long FORGET_NS = TimeUnit.SECONDS.toNanos(2);
    private static final int PART_MIN = 8 << 10;

    private int part = Integer.MAX_VALUE; // the most that is asked for at once
    private int asked;
    private int termId;
    private int missingFrom;              // offsets in that term, of what was asked for
    private int missingTo;
    private long progressNs;              // when it was asked for, or a part of it arrived

    /** Returns how many bytes of this gap to ask for now, or 0; records that NAK as sent. */
    int dueBytes(final int gapTermId, final int offset, final int length, final long rttNs,
            final long nowNs) {
        final boolean wasAskedFor = gapTermId == termId && offset >= missingFrom
                && offset < missingTo;
        if (wasAskedFor && offset > missingFrom) {
            missingFrom = offset;
            progressNs = nowNs;
        }
        if (wasAskedFor
                && nowNs - progressNs < Math.min(WAIT_MAX_NS, rttNs + rttNs / 2 + MARGIN_NS)) {
            return 0;
        }
        if (nowNs - progressNs > FORGET_NS) {
            part = Integer.MAX_VALUE;
        } else if (wasAskedFor && asked > PART_MIN) {
            part = Math.max(PART_MIN, asked / 2);
        } else if (!wasAskedFor && asked == part) {
            part += part / 16;
        }
        asked = Math.min(length, part);
        termId = gapTermId;
        missingFrom = offset;
        missingTo = offset + asked;
        progressNs = nowNs;
        return asked;
    }
}
