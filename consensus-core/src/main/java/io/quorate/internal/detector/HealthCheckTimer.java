package io.quorate.internal.detector;

/**
 * Times health checks, one at a time: the next is due an interval after the last one has ended, by
 * its answer or its timeout.
 * <pre>
 *   ---interval---| sent ~~~~~~ answer |---interval---| sent ~~~~~~~~~ timeout |---interval---
 * </pre>
 * The timeout starts when a check is due, even if it can't be sent.
 */
final class HealthCheckTimer {
    private final long intervalNs;
    private final long timeoutNs;
    private long number;
    private boolean isOpen;
    private boolean isUnsent;
    private long beganNs;
    private long dueNs;                // of the next check, or of the open one's timeout

    HealthCheckTimer(final long intervalNs, final long timeoutNs) {
        this.intervalNs = intervalNs;
        this.timeoutNs = timeoutNs;
    }

    /** Ends the open check; the next one is due after an interval. */
    void restart(final long nowNs) {
        isOpen = false;
        isUnsent = false;
        dueNs = nowNs + intervalNs;
    }

    /**
     * Advances the timer: starts the next check if it is due, and returns true once if the open
     * check has timed out.
     */
    boolean hasTimedOut(final long nowNs) {
        if (nowNs - dueNs < 0) {
            return false;
        }
        if (isOpen) {
            restart(nowNs);
            return true;
        }
        number++;
        isOpen = true;
        isUnsent = true;
        beganNs = nowNs;
        dueNs = nowNs + timeoutNs;
        return false;
    }

    /** Ends the pending check if its number is {@code check}; returns whether it did. */
    boolean answered(final long check, final long nowNs) {
        final boolean isThis = isOpen && !isUnsent && check == number;
        if (isThis) {
            restart(nowNs);
        }
        return isThis;
    }

    /** The time since the newest check was due. */
    long ageNs(final long nowNs) {
        return nowNs - beganNs;
    }

    long dueCheck() {
        return isUnsent ? number : FailureDetector.NO_CHECK;
    }

    void checkSent() {
        isUnsent = false;
    }

    long dueNs() {
        return dueNs;
    }
}
