package io.quorate.transport.aeron;

import java.util.concurrent.TimeUnit;

/**
 * Limits how fast a media driver accepts the streams of new clients: {@value #AT_ONCE} at once, and
 * then 100 a second, but never more than {@value #PER_CYCLE} in one cycle. Each client costs two
 * files, a socket and a handshake, which is some milliseconds of a processor. One that is turned
 * away costs nothing, and Aeron repeats its request after 100 ms.
 *
 * <p>Times are those of the driver's cached clock, which stands still during a cycle.
 */
final class NewClientPacer {
    static final int AT_ONCE = 64;
    static final int PER_CYCLE = 2;
    static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private long paidUntilNs;                    // each accepted client adds an interval
    private long cycleNs;                        // in which the last one was accepted
    private int inCycle;

    NewClientPacer(final long nowNs) {
        paidUntilNs = nowNs;
    }

    /** Whether a new client may be accepted now. */
    boolean hasRoom(final long nowNs) {
        return paidUntilNs - nowNs <= (AT_ONCE - 1) * INTERVAL_NS
                && (nowNs != cycleNs || inCycle < PER_CYCLE);
    }

    void onAccepted(final long nowNs) {
        paidUntilNs = nowNs + Math.max(0, paidUntilNs - nowNs) + INTERVAL_NS;
        inCycle = nowNs == cycleNs ? inCycle + 1 : 1;
        cycleNs = nowNs;
    }
}
