package io.quorate.internal.aeron.driver;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Records when a driver's thread did not run for {@link DriverSettings#PAUSE_NS}, as in a suspended
 * process. That thread writes, and any thread may ask.
 */
final class DriverPauses {
    private final AtomicLong ranNs;
    private volatile long resumedNs;                     // the end of the last pause, or the start

    DriverPauses(final long nowNs) {
        ranNs = new AtomicLong(nowNs);
        resumedNs = nowNs;
    }

    void onCycle(final long nowNs) {
        if (nowNs - ranNs.getPlain() > DriverSettings.PAUSE_NS) {
            resumedNs = nowNs;                           // before ranNs, which is read first
        }
        ranNs.setRelease(nowNs);
    }

    /** Whether a pause has ended after {@code sinceNs}, or has not ended yet. */
    boolean hasPaused(final long sinceNs, final long nowNs) {
        return nowNs - ranNs.get() > DriverSettings.PAUSE_NS || resumedNs - sinceNs > 0;
    }
}
