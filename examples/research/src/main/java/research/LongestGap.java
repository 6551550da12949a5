package research;

import io.quorate.detector.CustomDetector;

/** Suspects a leader that is silent for three times the longest gap that it has shown lately. */
public final class LongestGap implements CustomDetector {
    private long heartbeatNs;
    private long limitNs;
    private long gapNs;
    private long heardNs;

    @Override
    public void start(final long heartbeatNs, final long electionTimeoutNs, final long nowNs) {
        this.heartbeatNs = heartbeatNs;
        limitNs = electionTimeoutNs;
        gapNs = electionTimeoutNs;                       // a new leader gets the benefit of doubt
        heardNs = nowNs;
    }

    @Override
    public void onHeard(final long nowNs) {
        final long elapsedNs = nowNs - heardNs;
        gapNs = Math.max(Math.max(heartbeatNs, elapsedNs), gapNs - elapsedNs);   // old gaps fade
        heardNs = nowNs;
    }

    @Override
    public long deadlineNs() {
        return heardNs + Math.min(limitNs, 3 * gapNs);
    }
}
