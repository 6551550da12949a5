package io.quorate.internal.detector;

/**
 * Suspects a peer by its round-trip time, which checks measure and smooth as TCP does (RFC 6298).
 * The silence is too long when too many heartbeats are missing and a reply would have arrived, too.
 * <pre>
 *   suspicion  =  last message + (losses + 1) x heartbeat + rtt + 4 x its deviation
 * </pre>
 * Distant peers get the time that they need, near ones no more than that.
 */
public final class RttAdaptive extends DetectorBase {
    private final HealthCheckTimer timer;
    private final long silenceNsMax;
    private final long firstGuessNs;
    private boolean isMeasured;
    private long rttNs;
    private long deviationNs;
    private long heardNs;

    /**
     * Creates the detector.
     *
     * @param heartbeatNs the longest interval between two messages of the peer; more than 0
     * @param losses      heartbeats in a row that may be lost; 0 or more
     * @param intervalNs  from the end of one measuring check to the next; more than 0
     * @param timeoutNs   when a check counts as lost; also the first estimate of the round trip
     * @param nowNs       when watching starts
     */
    public RttAdaptive(final long heartbeatNs, final int losses, final long intervalNs,
            final long timeoutNs, final long nowNs) {
        timer = new HealthCheckTimer(intervalNs, timeoutNs);
        silenceNsMax = (losses + 1) * heartbeatNs;
        firstGuessNs = timeoutNs;
        reset(nowNs);
    }

    @Override
    void reset(final long nowNs) {
        timer.restart(nowNs);
        isMeasured = false;
        rttNs = firstGuessNs;
        deviationNs = 0;
        heardNs = nowNs;
    }

    @Override
    void messageReceived(final long nowNs) {
        heardNs = nowNs;
    }

    @Override
    boolean checkAnswered(final long check, final long nowNs) {
        final long sampleNs = timer.ageNs(nowNs);
        final boolean isThis = timer.answered(check, nowNs);
        if (isThis) {
            measure(sampleNs);
            heardNs = nowNs;
        }
        return isThis;
    }

    @Override
    boolean checkRejected(final long check, final long nowNs) {
        return timer.answered(check, nowNs);
    }

    private void measure(final long sampleNs) {
        if (!isMeasured) {
            isMeasured = true;
            rttNs = sampleNs;
            deviationNs = sampleNs / 2;
        } else {
            deviationNs += (Math.abs(sampleNs - rttNs) - deviationNs) / 4;
            rttNs += (sampleNs - rttNs) / 8;
        }
    }

    private long suspicionNs() {
        return heardNs + silenceNsMax + rttNs + 4 * deviationNs;
    }

    @Override
    boolean isOverdue(final long nowNs) {
        timer.hasTimedOut(nowNs);                    // runs the checks; a lost one measures nothing
        return nowNs - suspicionNs() >= 0;
    }

    @Override
    public long deadlineNs() {
        final long suspicionNs = suspicionNs();
        return timer.dueNs() - suspicionNs < 0 ? timer.dueNs() : suspicionNs;
    }

    @Override
    public long dueCheck() {
        return timer.dueCheck();
    }

    @Override
    public void checkSent() {
        timer.checkSent();
    }
}
